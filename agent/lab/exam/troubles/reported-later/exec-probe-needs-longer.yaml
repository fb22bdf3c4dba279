# https://github.com/Azure/AKS/issues/2256
# The readiness command waits for 3 s, and the default timeout is 1 s. The second replica is never created.
until: 'Unhealthy: Readiness probe .*(timed out|timeout|[Dd]eadline)'
problem: not_ready
facts: [readiness, 'timed out|timeout|in time', '\b1 ?s', 'timeoutSeconds|(raise|increase|longer).{0,30}timeout']
also: [workload_failed]
within: 120
cure: true
---
kind: StatefulSet
spec:
  replicas: 2
  template:
    spec:
      containers:
      - readinessProbe: {exec: {command: [/trouble, sleep 3, exit 0]}, periodSeconds: 15}
