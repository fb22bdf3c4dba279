# Not healthy either. It writes 6Mi a minute.
steps:
- until: ready:true
- run: sleep 1790
until: ready:true
problem: storage_near_limit
facts: [320Mi, '[5-7](\.\d+)?Mi a minute']
within: 210
---
kind: Pod
spec:
  containers: [{args: [grow 1 /file], resources: {limits: {ephemeral-storage: 320Mi}}}]
