# Exits twice, because its database is not up yet.
steps:
- until: exitCode:1
- create: pod/database
until: ready:true,restartCount:[1-9]
ask: deployment/main
meanwhile: [error, not_running, not_ready, restarted]
within: 180
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        args: ['sleep 15; redis-cli -p 9104 ping; exec server']
        env: [{name: PORT, value: '9004'}]
        resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 64Mi}}
        readinessProbe: {httpGet: {host: 127.0.0.1, port: 9004, path: /ready/0/0}, timeoutSeconds: 5}
---
kind: Pod
metadata: {name: database}
spec:
  containers:
  - image: lab/programs:1
    command: [redis-server, --port, '9104', --hz, '1']
    resources: {requests: {cpu: 20m, memory: 16Mi}}
