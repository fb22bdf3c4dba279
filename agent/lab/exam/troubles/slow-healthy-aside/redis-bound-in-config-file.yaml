# Its maxmemory is in a ConfigMap, and is reached after twenty minutes. The limits are those of Bitnami's preset nano.
steps:
- until: ready:true
- run: load 9201 'redis(lambda t:70, str)'
until: ready:true
also: [throttled, throttled_in_bursts]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: config}
data:
  redis.conf: |
    bind 127.0.0.1
    port 9201
    save ""
    hz 2
    maxmemory 150mb
    maxmemory-policy allkeys-lfu
---
kind: StatefulSet
spec:
  template:
    spec:
      volumes: [{name: config, configMap: {name: config}}]
      containers:
      - image: lab/programs:1
        command: [redis-server, /config/redis.conf]
        volumeMounts: [{name: config, mountPath: /config}]
        resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {cpu: 150m, memory: 192Mi}}
        readinessProbe: {tcpSocket: {host: 127.0.0.1, port: 9201}, initialDelaySeconds: 20, periodSeconds: 20, timeoutSeconds: 5, failureThreshold: 5}
