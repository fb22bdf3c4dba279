# Writes more than its limit of ephemeral storage, and answers SIGTERM with 0.
until: phase:(Failed|Succeeded)
problem: evicted
facts: [2Mi]
describe: [ephemeral]
never: [although it should keep running]
meanwhile: [storage_near_limit]
twin: {change: {2Mi: 200Mi}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [write 8 /file], resources: {limits: {ephemeral-storage: 2Mi}}}]
