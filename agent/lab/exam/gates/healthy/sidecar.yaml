# A sidecar as an init container.
steps:
- until: ready:true
- run: kubectl set env deploy/main A=1
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      initContainers: [{name: proxy, restartPolicy: Always, args: [sleep 0]}]
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
