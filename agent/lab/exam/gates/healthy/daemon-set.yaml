# A DaemonSet with a surge.
steps:
- until: ready:true
- run: kubectl set env ds/main A=1
until: ''
gate: passed
---
kind: DaemonSet
spec:
  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
