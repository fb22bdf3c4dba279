# The API server is away for 90 s.
steps:
- create: deployment/main
- run: later 25 sh -c 'systemctl kill --signal=KILL kube-apiserver; systemctl stop kube-apiserver; sleep 90; systemctl start kube-apiserver'
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [sleep 60, serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
