until: phase:Failed
problem: error
says: [Cannot find module 'express']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'require("express")' >app.js
      exec node app.js
