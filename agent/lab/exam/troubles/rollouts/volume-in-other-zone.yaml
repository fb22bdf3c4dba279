until: 'FailedScheduling: .*node affinity'
problem: unschedulable
facts: [only in one zone]
never: [tolerations]
---
kind: PersistentVolume
metadata: {name: zoned}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  storageClassName: zoned
  hostPath: {path: /tmp}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]}}
---
kind: PersistentVolumeClaim
spec: {storageClassName: zoned, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: main}}]
      containers: [{volumeMounts: [{name: data, mountPath: /data}]}]
