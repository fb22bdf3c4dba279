# Fills its maxmemory in twelve minutes, and then evicts keys. The limits are those of Bitnami's preset nano.
steps:
- run: load 9001 'redis(lambda t:105, str)'
until: ready:true
also: [cpu_contention, throttled, throttled_in_bursts]
---
kind: StatefulSet
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [redis-server, --port, '9001', --save, '', --hz, '2', --maxmemory, 140mb, --maxmemory-policy, allkeys-lru]
        resources: {requests: {cpu: 30m, memory: 128Mi}, limits: {cpu: 150m, memory: 192Mi}}
        livenessProbe: {tcpSocket: {host: 127.0.0.1, port: 9001}, initialDelaySeconds: 20, periodSeconds: 20, timeoutSeconds: 5, failureThreshold: 5}
