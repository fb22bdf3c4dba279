# The controller waits longer than the gate would.
steps:
- until: ready:true
- run: kubectl set env deploy/main A=1
until: ''
gate: passed
---
kind: Deployment
spec:
  minReadySeconds: 70
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
