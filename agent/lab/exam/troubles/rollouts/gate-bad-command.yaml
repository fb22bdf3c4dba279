# The new arguments make the program exit. They have a secret.
steps:
- until: ready:true
- run: >-
    kubectl patch deploy/main --type=json -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args", "value": ["log unknown flag", "exit 2", "log hunter2"]}]'
until: 'phase:'
within: 90
gate: failed
problem: error
meanwhile: [ended]
says: [Changed args, Log unknown flag, rollout undo deploy/main -n gate-bad-command --to-revision=1]
never: [hunter2]
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 20}
