# Its files do not fit into its memory limit. It also waits for CPU and disk, but only the limit is worth changing.
until: ready:true
problem: reclaiming
facts: [48Mi, memory limit|limits.memory]
never: [raise its requests.cpu]
cure: true
---
kind: Pod
spec:
  volumes: [{name: data, emptyDir: {}}]
  containers:
  - args: [write 80 /data/file, reread /data/file]
    resources: {limits: {memory: 48Mi}}
    volumeMounts: [{name: data, mountPath: /data}]
