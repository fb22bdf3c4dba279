# The new limit is too low.
steps:
- until: ready:true
- run: >-
    kubectl set resources deploy/main --limits=memory=24Mi
until: 'phase:'
within: 90
gate: failed
problem: oom_killed
meanwhile: [ended]
says: [limits.memory 96Mi → 24Mi, rollout undo]
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [sleep 3, hold 40, serve 200]
        resources: {requests: {memory: 16Mi}, limits: {memory: 96Mi}}
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
