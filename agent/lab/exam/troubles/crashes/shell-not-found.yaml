until: phase:Failed
problem: error
facts: [code 127, was not found]
says: ['migrate: not found']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      migrate --up
