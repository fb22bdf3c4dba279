# The twin has as much shared memory, but not in /dev/shm.
until: ready:true
problem: shared_memory_full
facts: [64Mi of 64Mi, emptyDir]
twin: {change: {/dev/shm/a: /dev/a}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [write 64 /dev/shm/a]}]
