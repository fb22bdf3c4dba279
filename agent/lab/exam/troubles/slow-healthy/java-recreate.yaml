# The JVM answers the SIGTERM of a rollout with 143.
steps:
- until: ready:true
- run: load 9015 'fill(50, 60, 200)'; sleep 800; kubectl rollout restart deploy/main
until: (?s)\A(?=.* deleted).*ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  strategy: {type: Recreate}
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [java, -Xms128m, -Xmx128m, '-XX:TieredStopAtLevel=1', -cp, /opt/programs, Server]
        env: [{name: PORT, value: '9015'}]
        resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {memory: 256Mi}}
        readinessProbe: {httpGet: {host: 127.0.0.1, port: 9015, path: /ready/0/0}, periodSeconds: 15, timeoutSeconds: 5}
