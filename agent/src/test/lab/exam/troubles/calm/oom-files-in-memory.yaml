# Files in a volume with medium Memory count against the limit. The process itself is small.
until: phase:Failed
problem: oom_killed
facts: [32Mi, tmpfs|emptyDir|files|shared memory]
also: [leftover_files]
---
kind: Pod
spec:
  restartPolicy: Never
  volumes: [{name: ram, emptyDir: {medium: Memory}}]
  containers:
  - args: [sleep 5, write 20 /ram/a, sleep 10, write 20 /ram/b]
    resources: {limits: {memory: 32Mi}}
    volumeMounts: [{name: ram, mountPath: /ram}]
