until: phase:Failed
problem: error
facts: [had too many open files]
says: ['open /etc/passwd: too many open files']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      ulimit -n 64
      exec crash files
