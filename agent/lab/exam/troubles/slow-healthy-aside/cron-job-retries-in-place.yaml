# The first run fails, because its store is not up yet, and is retried in the same pod. All later runs succeed at once.
steps:
- create: cronjob/main
- until: exitCode:1
- create: pod/store
until: phase:Succeeded
ask: cronjob/main
meanwhile: [error, not_running, restarted]
within: 120
---
kind: CronJob
spec:
  schedule: '*/4 * * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 6
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - image: lab/programs:1
            args: ['trap "exit 143" TERM; sleep 25 & wait; redis-cli -h 127.0.0.1 -p 9204 incr reports; echo "report published"']
            resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
---
kind: Pod
metadata: {name: store}
spec:
  containers:
  - image: lab/programs:1
    command: [redis-server, --bind, 127.0.0.1, --port, '9204', --save, '', --hz, '1']
    resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
