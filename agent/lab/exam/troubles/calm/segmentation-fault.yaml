until: phase:Failed
problem: error|killed
facts: ['139', SIGSEGV|segmentation]
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [sleep 2, crash]}]
