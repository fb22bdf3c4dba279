# The cache on disk grows for twenty minutes up to max_size, three quarters of its volume. Then nginx deletes the oldest entries.
steps:
- until: ready:true
- run: load 9210 'lambda run, t:run.get(f"/image?id={t}")'
until: ready:true
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {sizeLimit: 256Mi}}]
      containers:
      - image: lab/programs:1
        args:
        - |
          mkdir -p www
          head -c 320K /dev/urandom >www/image
          cat >conf <<END
          user root; daemon off; pid /tmp/pid; events {}
          http {
            access_log off;
            client_body_temp_path /tmp/body; proxy_temp_path /tmp/proxy;
            fastcgi_temp_path /tmp/fastcgi; uwsgi_temp_path /tmp/uwsgi; scgi_temp_path /tmp/scgi;
            proxy_cache_path /cache/images keys_zone=images:5m max_size=190m inactive=1d use_temp_path=off;
            server {
              listen 127.0.0.1:9210;
              location = /healthz { return 200; }
              location / { proxy_pass http://127.0.0.1:9220; proxy_cache images; proxy_cache_valid 200 1d; proxy_buffers 8 64k; }
            }
            server { listen 127.0.0.1:9220; root /tmp/www; sendfile on; }
          }
          END
          exec nginx -e stderr -c /tmp/conf
        volumeMounts: [{name: cache, mountPath: /cache}]
        resources: {requests: {cpu: 50m, memory: 90Mi}, limits: {memory: 192Mi}}
        readinessProbe: {httpGet: {host: 127.0.0.1, port: 9210, path: /healthz}, initialDelaySeconds: 10, periodSeconds: 20, timeoutSeconds: 5}
