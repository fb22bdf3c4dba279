# The Job fails because its pod is OOM-killed.
until: BackoffLimitExceeded
problem: oom_killed
facts: [32Mi]
also: [workload_failed]
describe: [backoff limit]
cure: true
---
kind: Job
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{args: [sleep 3, hold 64], resources: {limits: {memory: 32Mi}}}]
