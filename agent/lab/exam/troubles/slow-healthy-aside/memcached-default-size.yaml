# Fills the default cache of 64 MB in about eighteen minutes. The limit is 1.2 times that, as in Loki's chart.
steps:
- until: ready:true
- run: load 9202 'memcached(14)'
until: ready:true
---
kind: StatefulSet
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [memcached, -u, root, -l, 127.0.0.1, -p, '9202', -t, '1', -o, no_lru_maintainer]
        resources: {requests: {cpu: 30m, memory: 77Mi}, limits: {memory: 77Mi}}
