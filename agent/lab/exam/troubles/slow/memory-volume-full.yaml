# The kubelet does not evict for a memory volume. Writes fail instead.
until: ready:true
problem: volume_full
within: 135
facts: [memory volume cache is full, 16Mi]
twin: {change: {16Mi: 32Mi}}
cure: true
---
kind: Pod
spec:
  volumes: [{name: cache, emptyDir: {medium: Memory, sizeLimit: 16Mi}}]
  containers: [{args: [take 16 /cache/file], volumeMounts: [{name: cache, mountPath: /cache}]}]
