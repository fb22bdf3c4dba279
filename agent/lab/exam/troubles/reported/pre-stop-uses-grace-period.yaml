# https://github.com/kubernetes/kubernetes/issues/65496
# The preStop hook uses the whole grace period. The program handles SIGTERM and needs 15 s, but gets 2 s and ends with 137.
steps:
- until: ready:true
- run: kubectl set env deploy/main VERSION=2
until: (?s)\A(?=.* deleted).*ready:true
problem: grace_period_exceeded
facts: [preStop, '20 ?s']
never: ['raise (its|the) (limits.)?memory']
twin: {change: {'PeriodSeconds: 20': 'PeriodSeconds: 90'}, until: '(?s)\A(?=.* deleted).*ready:true'}
---
kind: Deployment
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 20
      containers:
      - image: lab/box:1
        args: [-c, 'trap "sleep 15; exit 0" TERM; sleep 3600 & wait']
        lifecycle: {preStop: {sleep: {seconds: 20}}}
