# Only the readiness probe covers a start of 90 s.
steps:
- create: deployment/main
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [sleep 90, serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
