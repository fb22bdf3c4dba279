# The new program exits.
steps:
- until: ready:true
- run: kubectl set env deploy/main DO='exit 1'
until: ''
gate: failed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [$(DO), serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
        env: [{name: DO, value: sleep 0}]
