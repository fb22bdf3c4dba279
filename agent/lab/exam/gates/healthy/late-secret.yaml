# An operator creates the Secret a minute after the installation.
steps:
- create: deployment/main
- run: later 70 kubectl create secret generic keys
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
        envFrom: [{secretRef: {name: keys}}]
