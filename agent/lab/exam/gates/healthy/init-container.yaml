# A migration of 50 s.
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
      initContainers: [{name: migrate, args: [sleep 50, exit 0]}]
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
