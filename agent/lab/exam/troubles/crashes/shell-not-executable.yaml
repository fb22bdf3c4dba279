until: phase:Failed
problem: error
facts: [code 126, could not be executed]
says: ['start.sh: Permission denied']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      echo true >start.sh
      ./start.sh
