# The program ends because its memory volume is full. The files stay after the restart.
until: restartCount:[1-9]
problem: volume_full|shared_memory_full # the second while it runs
facts: [dshm, 16Mi]
also: [error]
cure: true
---
kind: Pod
spec:
  volumes: [{name: dshm, emptyDir: {medium: Memory, sizeLimit: 16Mi}}]
  containers: [{args: [sleep 5, write 20 /dev/shm/a], volumeMounts: [{name: dshm, mountPath: /dev/shm}]}]
