# The first pod fails, because its database is not up yet. The second succeeds.
steps:
- until: phase:Failed
- create: pod/database
until: phase:Succeeded
ask: job/main
meanwhile: [error]
---
kind: Job
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - image: lab/programs:1
        args: ['sleep 20; redis-cli -p 9112 set schema 2']
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
---
kind: Pod
metadata: {name: database}
spec:
  containers:
  - image: lab/programs:1
    command: [redis-server, --port, '9112', --hz, '1']
    resources: {requests: {cpu: 20m, memory: 16Mi}}
