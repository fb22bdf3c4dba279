# Writes 6Mi a minute. The agent needs four measurements.
steps:
- until: ready:true
- run: sleep 150
until: ready:true
problem: storage_near_limit
within: 180
facts: [100Mi, 'evicted in about (1\d|[6-9]) min', '[4-7](\.\d+)?Mi a minute']
twin: {change: {grow 1: take 70}}
---
kind: Pod
spec:
  containers: [{args: [grow 1 /file], resources: {limits: {ephemeral-storage: 100Mi}}}]
