until: JobAlreadyActive
within: 150
problem: job_hangs
facts: ['skipped \d runs', activeDeadlineSeconds]
---
kind: CronJob
spec:
  schedule: '* * * * *'
  concurrencyPolicy: Forbid
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{}]}}}}
