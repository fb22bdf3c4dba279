until: phase:Failed
problem: error
says: ['Error: connect ECONNREFUSED 127.0.0.1:1']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec node -e 'require("net").connect(1, "127.0.0.1")'
