# Runs for some seconds every three minutes.
steps:
- create: cronjob/main
until: phase:Succeeded
also: [cpu_contention]
---
kind: CronJob
spec:
  schedule: '*/3 * * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - image: lab/programs:1
            args: ['seq 300000 | sort -r | gzip >backup.gz; sleep 10']
            resources: {requests: {cpu: 30m, memory: 32Mi}, limits: {memory: 128Mi}}
