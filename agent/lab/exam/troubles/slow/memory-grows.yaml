# https://github.com/kubernetes/kubernetes/issues/40157
# It leaks 15Mi a minute, and would be killed after ten minutes. That cannot be told from a cache that fills, but explain must begin with it.
steps:
- until: phase:Running
- run: sleep 180
until: phase:Running
note: memory_grows
facts: ['1[2-6]Mi a minute', 'limit of 352Mi in about [2-6] min']
says: ['Running Container main: its memory grows']
never: ['(?<!long )enough', too high]
within: 145
twin: {change: {drip 4: hold 64}}
---
kind: Pod
spec:
  containers: [{args: [hold 200, drip 4], resources: {limits: {memory: 352Mi}}}]
