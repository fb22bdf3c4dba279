# Python's RotatingFileHandler starts again at 230Mi, about every ten minutes.
until: ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: logs, emptyDir: {sizeLimit: 400Mi}}]
      containers:
      - image: lab/programs:1
        command:
        - python3
        - -c
        - |
          import logging.handlers, os, time
          handler = logging.handlers.RotatingFileHandler('/logs/app.log', maxBytes=230 << 20, backupCount=1)
          handler.rotator = lambda source, target: os.remove(source)
          logging.basicConfig(handlers=[handler])
          while True:
              logging.warning('x' * 800_000)
              time.sleep(2)
        volumeMounts: [{name: logs, mountPath: /logs}]
        resources: {requests: {cpu: 30m, memory: 64Mi}, limits: {memory: 128Mi}}
