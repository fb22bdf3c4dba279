# The stacks of 100 goroutines follow the cause.
until: phase:Failed
problem: error
says: ['fatal error: all goroutines are asleep']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec crash deadlock
