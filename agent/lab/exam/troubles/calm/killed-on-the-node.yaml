# Exit code 137 without an OOM kill.
steps:
- until: ready:true
- run: pkill -KILL -xf '/trouble log kill me'
until: phase:Failed
problem: killed
facts: [137|SIGKILL]
never: [raise.*memory, for memory]
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [log kill me], resources: {limits: {memory: 32Mi}}}]
