# The server is stopped, as in a deadlock. The kernel still accepts its connections.
until: restartCount:[1-9]
problem: probe_failed
facts: ['hangs, or waits']
never: [timeoutSeconds from]
twin: {change: {kill -STOP: kill -CONT}}
---
kind: Pod
spec:
  hostNetwork: false
  terminationGracePeriodSeconds: 2
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'user root; daemon off; master_process off; pid /tmp/pid; events {} http { access_log off; server { listen 8080; return 200; } }' >conf
      mkdir -p /var/lib/nginx
      nginx -e stderr -c /tmp/conf &
      sleep 50; kill -STOP $!; wait
    livenessProbe: {httpGet: {port: 8080}, initialDelaySeconds: 20, timeoutSeconds: 5}
