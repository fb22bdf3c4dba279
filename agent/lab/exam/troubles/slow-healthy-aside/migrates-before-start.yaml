# Two init containers copy assets and migrate a database in small batches. It is ready after about four minutes.
steps:
- run: sleep 180
- until: type:Ready,[^}]*status:True
- run: load 9203 'fill(50, 120, 20)'
until: type:Ready,[^}]*status:True
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: data, emptyDir: {}}]
      initContainers:
      - name: assets
        image: lab/programs:1
        args: ['for i in 1 2 3 4; do head -c 2M /dev/urandom >/data/asset-$i; echo "copied bundle $i of 4"; sleep 10; done']
        volumeMounts: [{name: data, mountPath: /data}]
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
      - name: migrate
        image: lab/programs:1
        command:
        - python3
        - -uc
        - |
          import signal, sqlite3, sys, time
          signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
          database = sqlite3.connect('/data/app.db')
          for step in range(1, 16):
              database.execute(f'create table if not exists t{step} (id integer primary key, name text)')
              database.executemany(f'insert into t{step} (name) values (?)', ([f'user {i}'] for i in range(1000)))
              database.commit()
              print(f'Applying migration {step:04}... OK')
              time.sleep(10)
        volumeMounts: [{name: data, mountPath: /data}]
        resources: {requests: {cpu: 30m, memory: 64Mi}, limits: {memory: 128Mi}}
      containers:
      - image: lab/programs:1
        command: [gunicorn, --pythonpath, /opt/programs, -b, '127.0.0.1:9203', -w, '2', -t, '120', --preload, 'server:app']
        volumeMounts: [{name: data, mountPath: /data}]
        resources: {requests: {cpu: 30m, memory: 128Mi}, limits: {memory: 192Mi}}
        startupProbe: {httpGet: {host: 127.0.0.1, port: 9203, path: /ready/0/0}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 30}
        readinessProbe: {httpGet: {host: 127.0.0.1, port: 9203, path: /ready/0/0}, periodSeconds: 20, timeoutSeconds: 10}
