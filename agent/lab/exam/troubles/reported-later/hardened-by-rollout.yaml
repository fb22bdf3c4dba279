# https://github.com/getredash/contrib-helm-chart/pull/106
# A rollout makes the root file system read-only, and Python finds no place for temporary files.
steps:
- until: ready:true
- run: >
    kubectl patch deploy main -p '{"spec": {"template": {"spec": {"containers": [{"name": "main", "securityContext": {"readOnlyRootFilesystem": true}}]}}}}'
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready]
says: [No usable temporary directory, readOnlyRootFilesystem, 'emptyDir|rollout undo']
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - image: lab/programs:1
        command: [python3, -uSc]
        args:
        - |
          import os, signal, socket, tempfile
          signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
          print("[INFO] Booting worker")
          tempfile.mkstemp()
          server = socket.create_server(("", 8080))
          while True:
              server.accept()[0].close()
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
