# The program is process 1, and does not reap orphans.
until: ready:true
problem: threads_refused
container: main
facts: ['1\d zombies', init process]
also: [threads_near_limit]
twin: {change: {zombies 30: zombies 3}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [limit-threads 20, zombies 30], securityContext: {privileged: true}}]
