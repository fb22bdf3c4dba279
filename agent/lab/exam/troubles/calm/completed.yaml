until: phase:Succeeded
says: [completed]
never: [unknown, 'Succeeded.*no report']
---
kind: Pod
spec:
  restartPolicy: Never
  initContainers: [{name: prepare, args: [exit 0]}]
  containers: [{args: [exit 0]}]
