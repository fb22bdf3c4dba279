# The new revision crashes until its new database is ready.
steps:
- until: ready:true
- create: deployment/db
- run: kubectl set env deploy/main A=1
until: ''
gate: passed
---
kind: Deployment
metadata: {name: db}
spec:
  template:
    spec:
      containers:
      - args: ['sleep 80; exec httpd -f -p 5432']
        image: lab/box:1
        command: [sh, -c]
        readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 5, timeoutSeconds: 20}
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - args: ['test -z "$A" || nc 127.0.0.1 5432 </dev/null && exec sleep 3600']
        image: lab/box:1
        command: [sh, -c]
        readinessProbe: {exec: {command: [pidof, sleep]}, timeoutSeconds: 30}
