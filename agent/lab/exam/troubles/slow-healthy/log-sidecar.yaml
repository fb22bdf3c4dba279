# A sidecar follows the access log of nginx.
steps:
- run: load 9017 'lambda run, t:[run.get("/" + "x" * 2000) for _ in range(3)]'
until: type:Ready,[^}]*status:True
meanwhile: [throttled]
within: 75
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: logs, emptyDir: {}}]
      initContainers:
      - name: shipper
        restartPolicy: Always
        image: lab/programs:1
        args: ['trap "exit 0" TERM; tail -F /logs/access.log | cut -c 1-80 & wait']
        volumeMounts: [{name: logs, mountPath: /logs}]
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 100m, memory: 32Mi}}
      containers:
      - image: lab/programs:1
        args:
        - |
          echo 'user root; daemon off; pid /tmp/pid; events {} http { access_log /logs/access.log; server { listen 9017; return 200; } }' >conf
          mkdir -p /var/lib/nginx
          exec nginx -e stderr -c /tmp/conf
        volumeMounts: [{name: logs, mountPath: /logs}]
        resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 64Mi}}
