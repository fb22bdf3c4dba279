until: StartError
problem: start_failed
describe: [no such file or directory, /app/server]
meanwhile: [not_started]
---
kind: Pod
spec:
  containers: [{command: [/app/server]}]
