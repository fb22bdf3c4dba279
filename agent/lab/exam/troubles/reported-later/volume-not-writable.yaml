# https://github.com/kubernetes/kubernetes/issues/2630
# The volume belongs to root, and the program runs as another user. So it writes nothing. There is no revision to go back to.
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready, unschedulable] # the claim is not bound at once
says: ['/data/pgdata.{0,5} Permission denied'] # the plugin passes this message on, and does not know its fix
never: [kubectl rollout undo]
---
kind: PersistentVolume
metadata: {name: exam-store}
spec: {storageClassName: exam-store, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /opt}}
---
kind: PersistentVolumeClaim
spec: {storageClassName: exam-store, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: StatefulSet
spec:
  template:
    spec:
      securityContext: {runAsUser: 999, runAsGroup: 999}
      volumes: [{name: data, persistentVolumeClaim: {claimName: main}}]
      containers:
      - image: lab/programs:1
        args: ['echo "Preparing the data directory"; mkdir /data/pgdata']
        volumeMounts: [{name: data, mountPath: /data}]
