# The old pod takes 30 s to stop.
steps:
- until: ready:true
- run: kubectl set env deploy/main A=1
until: ''
gate: passed
---
kind: Deployment
spec:
  strategy: {type: Recreate}
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [ignore-term, serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
