# The declared port and the readiness probe agree. With a second container, the pod's sockets do not say whose they are.
until: restartCount:[1-9]
problem: probe_failed
facts: [port from 9555 to 8080]
never: [startupProbe]
cure: true
---
kind: Pod
spec:
  hostNetwork: false
  containers:
  - args: [serve 200]
    ports: [{containerPort: 8080}]
    readinessProbe: {tcpSocket: {port: 8080}, timeoutSeconds: 20}
    livenessProbe: {tcpSocket: {port: 9555}, timeoutSeconds: 20}
  - {name: log, args: [sleep 0]}
