until: 'FailedScheduling: .*unbound'
problem: unschedulable
describe: [unbound immediate PersistentVolumeClaims]
---
kind: PersistentVolumeClaim
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Pod
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: main}}]
  containers: [{volumeMounts: [{name: data, mountPath: /data}]}]
