# Creates its database at the start, and then fills its shared buffers. The limits are those of Bitnami's preset micro.
steps:
- until: ready:true
- run: load 9007 'rows(150)'
until: ready:true
meanwhile: [throttled, throttled_in_bursts]
within: 120
also: [cpu_contention]
---
kind: StatefulSet
spec:
  template:
    spec:
      securityContext: {runAsUser: 999}
      containers:
      - image: lab/programs:1
        args: ['initdb -N -A trust data; exec postgres -D data -p 9007 -k /tmp -c listen_addresses=127.0.0.1 -c jit=off']
        resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {cpu: 375m, memory: 384Mi}}
        readinessProbe: {exec: {command: [pg_isready, -h, /tmp, -p, '9007']}, periodSeconds: 30, timeoutSeconds: 20, failureThreshold: 6}
