# The failures of the startup probe use up the kubelet's Events.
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
      - args: [sleep 70, serve 200]
        startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 90}
        livenessProbe: {httpGet: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
