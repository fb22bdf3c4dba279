# https://github.com/kubernetes/kubernetes/issues/62594
# The server listens only on 127.0.0.1, but the kubelet probes the pod's address. The port is right, and more time does not help.
until: '(?s)\A(?=.*restartCount:[1-9]).*Liveness probe failed: [^\n]*connection refused'
problem: probe_failed
facts: [liveness, 'refused|closed|nothing listens', '8080']
also: [workload_failed]
meanwhile: [ended]
says: ['0\.0\.0\.0|127\.0\.0\.1|localhost|loopback|all (interfaces|addresses)|listen.{0,60}pod.s (IP|address)']
never: ['(raise|increase) .{0,20}timeoutSeconds']
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - image: lab/programs:1
        args:
        - |
          echo 'user root; daemon off; pid /tmp/pid; events {} http { access_log off; server { listen 127.0.0.1:8080; return 200; } }' >conf
          mkdir -p /var/lib/nginx
          echo 'Server listening at http://127.0.0.1:8080'
          exec nginx -e stderr -c /tmp/conf
        ports: [{containerPort: 8080}]
        livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 25, periodSeconds: 5, timeoutSeconds: 30}
