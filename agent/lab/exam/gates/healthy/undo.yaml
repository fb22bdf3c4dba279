# A rollback from an invalid image, with Recreate.
steps:
- until: ready:true
- run: kubectl set image deploy/main main=lab/Invalid
- until: InvalidImageName
- run: kubectl rollout undo deploy/main
until: ''
gate: passed
---
kind: Deployment
spec:
  strategy: {type: Recreate}
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
