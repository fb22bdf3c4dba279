# Ten troubles in one namespace, for OverviewTest. Redis needs more than its limit when it starts, and both front ends need Redis.
steps:
- until: OOMKilled|exitCode:137
- create: deployment/miner
- run: sleep 120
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
        readinessProbe: {exec: {command: [redis-cli, -h, redis, ping]}, periodSeconds: 15, timeoutSeconds: 15}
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
        resources: {requests: {cpu: 50m}}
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
          (until redis-cli -p 6390 debug populate 100000 key 1000; do sleep 1; done) >/dev/null 2>&1 &
          exec redis-server --port 6390 --save '' --enable-debug-command local
        resources: {requests: {cpu: 300m}, limits: {memory: 48Mi}}
        readinessProbe: {tcpSocket: {host: 127.0.0.1, port: 6390}, initialDelaySeconds: 40, timeoutSeconds: 20}
