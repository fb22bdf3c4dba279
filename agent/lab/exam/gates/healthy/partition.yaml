# A canary of a StatefulSet.
steps:
- until: ready:true
- run: kubectl set env sts/main A=1
until: ''
gate: passed
---
kind: StatefulSet
spec:
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy: {rollingUpdate: {partition: 1}}
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
