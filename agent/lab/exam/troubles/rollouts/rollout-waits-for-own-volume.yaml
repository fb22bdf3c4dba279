steps:
- until: ready:true
- run: kubectl set env deploy/main VERSION=2
until: 'FailedScheduling: .*ReadWriteOncePod'
gate: failed
problem: unschedulable
facts: [never ends, Recreate]
never: [rollout undo]
cure: true
---
kind: PersistentVolume
metadata: {name: exclusive}
spec:
  accessModes: [ReadWriteOncePod]
  capacity: {storage: 1Gi}
  storageClassName: exclusive
  hostPath: {path: /tmp}
---
kind: PersistentVolumeClaim
spec: {storageClassName: exclusive, accessModes: [ReadWriteOncePod], resources: {requests: {storage: 1Gi}}}
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: main}}]
      containers: [{volumeMounts: [{name: data, mountPath: /data}]}]
