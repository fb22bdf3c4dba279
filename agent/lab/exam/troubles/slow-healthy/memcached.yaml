# Fills its cache in a quarter of an hour. The limits are those of Bitnami's preset nano.
steps:
- run: load 9008 'memcached(40)'
until: ready:true
also: [cpu_contention, throttled, throttled_in_bursts]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [memcached, -u, root, -p, '9008', -t, '1', -o, no_lru_maintainer, -m, '150']
        resources: {requests: {cpu: 30m, memory: 128Mi}, limits: {cpu: 150m, memory: 192Mi}}
