until: phase:Failed
problem: error
says: ['ERROR loading the configuration: open /etc/shop/config.yaml: no such file']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec crash json
