# Is ready after 90 s. Its heap then grows to three quarters of the limit.
steps:
- run: load 9009 'fill(500, 480, 1500)'
until: ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        args: ['sleep 80; exec java -XX:MaxRAMPercentage=75 -XX:TieredStopAtLevel=1 -cp /opt/programs Server']
        env: [{name: PORT, value: '9009'}]
        resources: {requests: {cpu: 50m, memory: 384Mi}, limits: {memory: 384Mi}}
        startupProbe: {tcpSocket: {host: 127.0.0.1, port: 9009}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 30}
        readinessProbe: {httpGet: {host: 127.0.0.1, port: 9009, path: /ready/0/0}, periodSeconds: 15, timeoutSeconds: 5}
