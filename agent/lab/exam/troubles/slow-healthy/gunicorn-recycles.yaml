# The worker leaks, and gunicorn replaces it every eight minutes.
steps:
- run: load 9011 'leak(400, 100)'
until: ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [gunicorn, --pythonpath, /opt/programs, -b, '127.0.0.1:9011', -t, '600', --max-requests, '240', 'server:app']
        resources: {requests: {cpu: 30m, memory: 128Mi}, limits: {memory: 192Mi}}
