# The new pod takes 70 s to start.
steps:
- until: ready:true
- run: >-
    kubectl set env deploy/main FIRST='sleep 70'
until: 'phase:'
within: 90
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [$(FIRST), serve 200]
        startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20, failureThreshold: 30}
        env: [{name: FIRST, value: sleep 0}]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
