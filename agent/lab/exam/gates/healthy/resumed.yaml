# Paused with a change, and resumed later.
steps:
- until: ready:true
- run: kubectl rollout pause deploy/main; kubectl set env deploy/main A=1; later 40 kubectl rollout resume deploy/main
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
