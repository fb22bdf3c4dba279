# The scheduler has chosen a node, and waits for a provisioner that does not run.
steps:
- create: storageclass/absent
- create: persistentvolumeclaim/main
- create: pod/main
until: ExternalProvisioning
within: 75
problem: unschedulable
facts: [claim main, Event ExternalProvisioning, disks.example.com]
never: [Check that the scheduler]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: absent}
provisioner: disks.example.com
volumeBindingMode: WaitForFirstConsumer
---
kind: PersistentVolumeClaim
spec: {storageClassName: absent, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Pod
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: main}}]
  containers: [{volumeMounts: [{name: data, mountPath: /data}]}]
