# Its restart policy says that it should keep running.
until: restartCount:[1-9]
problem: exited
facts: [code 0|with 0]
---
kind: Pod
spec:
  containers: [{args: [sleep 2, exit 0]}]
