# Each run is OOM-killed, and its Job is deleted at once.
until: (?s)\A(?=.* deleted).*BackoffLimitExceeded
problem: oom_killed
also: [workload_failed]
facts: [limits.memory from 32Mi to 136Mi]
says: [set resources cronjob/main]
twin: {change: {hold 64: hold 8}, until: 'Completed: Job'}
cure: true
---
kind: CronJob
spec:
  schedule: '* * * * *'
  failedJobsHistoryLimit: 0
  jobTemplate:
    spec:
      backoffLimit: 0
      template: {spec: {restartPolicy: Never, containers: [{args: [sleep 5, hold 64, exit 0], resources: {limits: {memory: 32Mi}}}]}}
