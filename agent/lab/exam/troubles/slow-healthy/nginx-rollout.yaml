# Two replicas get a rolling update, and are later scaled down to one.
steps:
- until: ready:true
- run: sleep 500; kubectl set env deploy/main VERSION=2; sleep 500; kubectl scale deploy/main --replicas=1
until: ready:true
---
kind: Deployment
spec:
  replicas: 2
  template:
    spec:
      hostNetwork: false
      containers:
      - image: lab/programs:1
        args:
        - |
          echo 'user root; daemon off; pid /tmp/pid; events {} http { access_log off; server { listen 8080; return 200; } }' >conf
          mkdir -p /var/lib/nginx
          exec nginx -e stderr -c /tmp/conf
        resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {cpu: 150m, memory: 192Mi}}
        readinessProbe: {httpGet: {port: 8080}, periodSeconds: 10, timeoutSeconds: 5}
        lifecycle: {preStop: {sleep: {seconds: 5}}}
