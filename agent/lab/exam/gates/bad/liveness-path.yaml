# The liveness probe gets 404, after 70 s in the startup probe.
steps:
- create: deployment/main
until: ''
gate: failed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [sleep 70, serve 404]
        startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 90}
        livenessProbe: {httpGet: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
