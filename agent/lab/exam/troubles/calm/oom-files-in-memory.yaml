# Files in a volume with medium Memory count against the limit. The process itself is small.
until: phase:Failed
problem: oom_killed
facts: [32Mi, memory volume ram]
never: ['volumes ram']
also: [leftover_files]
meanwhile: [pod_memory_near_limit]
twin: {change: {write 20: write 4}}
cure: true
---
kind: Pod
spec:
  restartPolicy: Never
  volumes: [{name: ram, emptyDir: {medium: Memory}}]
  containers:
  - args: [sleep 5, write 20 /ram/a, sleep 10, write 20 /ram/b]
    resources: {limits: {memory: 32Mi}}
    volumeMounts: [{name: ram, mountPath: /ram}]
