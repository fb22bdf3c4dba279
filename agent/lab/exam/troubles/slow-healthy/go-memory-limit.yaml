# A cache fills for twelve minutes. The collector lets the heap grow up to GOMEMLIMIT.
steps:
- run: load 9002 'fill(300, 720, 300)'
until: ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [server]
        env: [{name: PORT, value: '9002'}, {name: GOMEMLIMIT, value: 160MiB}]
        resources: {requests: {cpu: 30m, memory: 128Mi}, limits: {memory: 192Mi}}
