# Its cache is full after five minutes. Later the owner lowers its generous requests and limit, without a restart.
steps:
- until: ready:true
- run: >
    load 9206 'fill(300, 300, 0)';
    sleep 720;
    kubectl patch pod main --subresource resize -p '{"spec": {"containers": [{"name": "main", "resources": {"requests": {"cpu": "20m", "memory": "96Mi"}, "limits": {"memory": "128Mi"}}}]}}'
until: 'memory:128Mi'
also: [cpu_contention]
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    command: [gunicorn, --pythonpath, /opt/programs, -b, '127.0.0.1:9206', -t, '120', 'server:app']
    resources: {requests: {cpu: 60m, memory: 192Mi}, limits: {memory: 512Mi}}
    readinessProbe: {httpGet: {host: 127.0.0.1, port: 9206, path: /ready/0/0}, initialDelaySeconds: 30, periodSeconds: 20, timeoutSeconds: 10}
