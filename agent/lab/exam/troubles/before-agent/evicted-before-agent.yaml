# Evicted before the agent started.
until: phase:Failed
problem: evicted
describe: [exceeds the limit]
facts: [scratch, 1Mi]
---
kind: Pod
spec:
  volumes: [{name: scratch, emptyDir: {sizeLimit: 1Mi}}]
  containers: [{args: [on-term 143, write 4 /scratch/file], volumeMounts: [{name: scratch, mountPath: /scratch}]}]
