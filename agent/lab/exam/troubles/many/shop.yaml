# Ten troubles in one namespace, for OverviewTest. Redis needs more than its limit when it starts, and both front ends need Redis.
steps:
# Keeps the code of Redis in another cgroup's page cache. Otherwise this slow guest rereads it for minutes before the kill.
- run: later 0 timeout 900 tail -c +1 -f /host/usr/bin/redis-c{heck-rdb,li} /host/usr/lib/x86_64-linux-gnu/lib{jemalloc,c,m,crypto,ssl,stdc++,systemd}.so.?
- create: deployment/redis
- until: 'redis.*restartCount:[2-9]'
- create: deployment/miner
- run: sleep 100
until: OOMKilled|exitCode:137
problem: oom_killed
also: [cpu_contention, not_ready, memory_near_limit, reclaiming]
---
kind: Service
metadata: {name: redis}
spec: {selector: {app: redis}, ports: [{port: 6379, targetPort: 6390}]}
---
kind: Service
metadata: {name: search}
spec: {selector: {app: serach}, ports: [{port: 80, targetPort: 8080}]}
---
kind: Service
metadata: {name: reviews}
spec: {selector: {app: reviews}, ports: [{port: 80, targetPort: 8081}]}
---
kind: Service
metadata: {name: leftover}
spec: {selector: {app: gone}, ports: [{port: 80, targetPort: 8080}]}
---
kind: Deployment
metadata: {name: storefront}
spec:
  template:
    spec:
      dnsPolicy: ClusterFirstWithHostNet
      containers:
      - image: lab/programs:1
        args: ['redis-cli -h redis ping || { echo "FATAL cannot connect to redis:6379"; exit 1; }; sleep 3600']
---
kind: Deployment
metadata: {name: backoffice}
spec:
  template:
    spec:
      dnsPolicy: ClusterFirstWithHostNet
      containers:
      - image: lab/programs:1
        args: ['exec sleep 3600']
        readinessProbe: {exec: {command: [redis-cli, -h, redis, ping]}, periodSeconds: 30, timeoutSeconds: 30}
---
kind: Deployment
metadata: {name: search}
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        ports: [{containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: 8080}, timeoutSeconds: 20}
---
kind: Deployment
metadata: {name: reviews}
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        ports: [{containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: 8080}, timeoutSeconds: 20}
---
kind: Deployment
metadata: {name: mailer}
spec:
  template:
    spec:
      containers:
      - args: [sleep 0]
        envFrom: [{secretRef: {name: smtp}}]
---
kind: Deployment
metadata: {name: trainer}
spec:
  template:
    spec:
      nodeSelector: {pool: gpu}
      containers:
      - args: [sleep 0]
---
kind: Deployment
metadata: {name: billing}
spec:
  template:
    spec:
      containers:
      - args: [log FATAL unknown currency, exit 1]
---
kind: Deployment
metadata: {name: pricing}
spec:
  template:
    spec:
      containers:
      - args: [burst 100 1]
        resources: {requests: {cpu: 10m}}
---
kind: Deployment
metadata: {name: miner}
spec:
  template:
    spec:
      containers:
      - args: [spin 2]
        resources: {requests: {cpu: 100m}}
---
kind: Deployment
metadata: {name: redis}
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        args:
        - |
          (while sleep 2; do redis-cli -p 6390 eval "for i=1,999 do redis.call('set',i,string.rep('x',99999)) end" 0 || true; done) >/dev/null 2>&1 &
          exec redis-server --port 6390 --save '' --protected-mode no
        resources: {requests: {cpu: 10m}, limits: {memory: 48Mi}}
        readinessProbe: {tcpSocket: {host: 127.0.0.1, port: 6390}, initialDelaySeconds: 120, timeoutSeconds: 20}
