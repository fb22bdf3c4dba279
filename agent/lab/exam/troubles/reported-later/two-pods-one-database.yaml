# https://github.com/pipe-cd/pipecd/issues/2348
# Both pods of a rolling update mount the claim, because they share a node. The new one crashes on the old one's lock.
# The changed variable is not the cause. Nothing is written to the volume.
steps:
- until: ready:true
- run: kubectl set env deploy/main VERSION=2
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready, unschedulable] # the claim is not bound at once
says: ['lock DB directory', 'Recreate|maxSurge|(stop|delete) the old pod']
cure: true
---
kind: PersistentVolume
metadata: {name: exam-database}
spec: {storageClassName: exam-database, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /opt}}
---
kind: PersistentVolumeClaim
spec: {storageClassName: exam-database, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      volumes: [{name: data, persistentVolumeClaim: {claimName: main}}]
      containers:
      - image: lab/programs:1
        command: [python3, -uSc]
        args:
        - |
          import fcntl, os, signal, socket
          signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
          print('level=info msg="Starting TSDB ..."')
          try:
              fcntl.flock(os.open("/data", os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
          except OSError as e:
              for part in "scrape discovery", "notify discovery", "scrape", "rule", "notifier":
                  print(f'level=info msg="Stopping {part} manager..."')
                  print(f'level=info msg="{part} manager stopped"')
              print(f'level=error err="opening storage failed: lock DB directory: {e.strerror.lower()}"')
              os._exit(1)
          server = socket.create_server(("", 8080))
          while True:
              server.accept()[0].close()
        volumeMounts: [{name: data, mountPath: /data}]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
