# A child process has used up its file descriptors. The first process is healthy.
until: ready:true
problem: open_files_near_limit
facts: [200 of at most 200]
twin: {change: {open 300: open 100}}
---
kind: Pod
spec:
  containers: [{args: [child, limit-files 200, open 300]}]
