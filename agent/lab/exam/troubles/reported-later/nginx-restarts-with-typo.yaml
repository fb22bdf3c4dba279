# https://github.com/kubernetes/website/issues/45965
# The ConfigMap now names a Service that does not exist. A restart brings that to light, so the old template is no cure.
steps:
- until: ready:true
- run: >
    kubectl patch configmap proxy -p '{"data": {"upstream.conf": "upstream backend { server hello; }"}}';
    kubectl rollout restart deploy/main
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready]
says: ['host not found in upstream "hello"', 'Config ?Map']
---
kind: ConfigMap
metadata: {name: proxy}
data:
  upstream.conf: 'upstream backend { server 127.0.0.1:8081; }'
  nginx.conf: 'user root; daemon off; pid /tmp/pid; events {} http { access_log off; include upstream.conf; server { listen 8080; return 200; } }'
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      dnsConfig: {options: [{name: timeout, value: '1'}, {name: attempts, value: '1'}]}
      volumes: [{name: config, configMap: {name: proxy}}]
      containers:
      - image: lab/programs:1
        args: ['mkdir -p /var/lib/nginx; exec nginx -e stderr -c /config/nginx.conf']
        volumeMounts: [{name: config, mountPath: /config}]
        readinessProbe: {httpGet: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
