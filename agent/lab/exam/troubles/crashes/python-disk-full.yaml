until: phase:Failed
problem: error
facts: [ran out of disk space]
says: ['Errno 28. No space left on device']
also: [volume_full]
---
kind: Pod
spec:
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {medium: Memory, sizeLimit: 1Mi}}]
  containers:
  - image: lab/programs:1
    args:
    - |
      exec python3 -c 'open("/data/export", "wb").write(bytes(2 << 20))'
    volumeMounts: [{name: data, mountPath: /data}]
