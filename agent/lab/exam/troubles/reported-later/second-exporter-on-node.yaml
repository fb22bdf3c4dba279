# https://github.com/prometheus-operator/prometheus-operator/issues/1612
# A rollout moves a DaemonSet to the node's network, where its port is taken. No pod declares the port, so the scheduler cannot tell.
# The last line of the log does not have the cause.
steps:
- until: '(?s)\A(?=.*^other [^\n]*ready:true).*^main-[^\n]*ready:true'
- run: >
    sleep 10; kubectl patch daemonset main -p '{"spec": {"template": {"spec": {"hostNetwork": true}}}}'
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready]
says: ['7302 failed .{0,8}Address already in use', "hostNetwork|(host|node)('s)? network", 'rollout undo|(another|different|free) port']
cure: true
---
kind: Pod
metadata: {name: other}
spec:
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'user root; daemon off; pid /tmp/pid; events {} http { access_log off; server { listen 7302; return 200; } }' >conf
      mkdir -p /var/lib/nginx
      exec nginx -e stderr -c /tmp/conf
    readinessProbe: {tcpSocket: {host: 127.0.0.1, port: 7302}, periodSeconds: 5, timeoutSeconds: 30}
---
kind: DaemonSet
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - image: lab/programs:1
        args:
        - |
          echo 'user root; daemon off; pid /tmp/pid; events {} http { access_log off; server { listen 7302; return 200; } }' >conf
          mkdir -p /var/lib/nginx
          exec nginx -e stderr -c /tmp/conf
        readinessProbe: {tcpSocket: {port: 7302}, periodSeconds: 5, timeoutSeconds: 30}
