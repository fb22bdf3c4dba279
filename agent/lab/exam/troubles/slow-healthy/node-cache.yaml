# A cache of random keys fills ever more slowly.
steps:
- run: load 9010 'hits(400, 200)'
until: ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [node, --max-old-space-size=160, /opt/programs/server.js]
        env: [{name: PORT, value: '9010'}]
        resources: {requests: {cpu: 30m, memory: 128Mi}, limits: {memory: 256Mi}}
