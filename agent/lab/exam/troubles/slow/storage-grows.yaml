# Writes 6Mi a minute. The agent needs four measurements. So young a growth may stop by itself, but explain must begin with it.
steps:
- until: ready:true
- run: sleep 150
until: ready:true
note: storage_near_limit
within: 180
facts: [100Mi, 'evicted in about (1\d|[6-9]) min', '[4-7](\.\d+)?Mi a minute']
says: ['Running Uses']
twin: {change: {grow 1: take 70}}
---
kind: Pod
spec:
  containers: [{args: [grow 1 /file], resources: {limits: {ephemeral-storage: 100Mi}}}]
