until: phase:Failed
problem: error
says: ['panic: assignment to entry in nil map', 'crash.go:\d+']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec crash panic
