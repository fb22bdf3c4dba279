# Not healthy. It shows that the wave is not quiet because nothing is ever reported.
steps:
- until: ready:true
- run: load 9290 'leak(115, 50)'; sleep 1790
until: ready:true
problem: memory_grows
facts: ['[34](\.\d)?Mi a minute', at this rate, only delays]
within: 150
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    command: [gunicorn, --pythonpath, /opt/programs, -b, '127.0.0.1:9290', -t, '600', 'server:app']
    resources: {requests: {cpu: 20m, memory: 64Mi}, limits: {memory: 208Mi}}
