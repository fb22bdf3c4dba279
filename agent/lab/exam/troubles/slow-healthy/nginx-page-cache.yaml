# Serves a file that is larger than its memory limit.
steps:
- run: load 9006 'both(download(900, 360), download(900, 360))'
until: ready:true
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        args:
        - |
          truncate -s 360M big
          echo 'user root; daemon off; pid /tmp/pid; events {} http { access_log off; sendfile on; server { listen 9006; root /tmp; } }' >conf
          mkdir -p /var/lib/nginx
          exec nginx -e stderr -c /tmp/conf
        resources: {requests: {cpu: 30m, memory: 64Mi}, limits: {memory: 300Mi}}
