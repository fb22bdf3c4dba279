# Both revisions wait for their database.
steps:
- until: 'Unhealthy: .*503'
- run: kubectl set env deploy/main VERSION=2
until: (?s)state:.running.*state:.running
within: 90
problem: not_ready
says: [rollout is not the cause, 2 of 2 pods, cannot reach the database]
never: [rollout undo]
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [log cannot reach the database, serve 503]
        readinessProbe: {httpGet: {port: 8080}, timeoutSeconds: 10}
