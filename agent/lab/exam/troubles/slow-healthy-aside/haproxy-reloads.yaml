# A sidecar reloads haproxy every five minutes, as an ingress controller does. Each reload replaces the worker process.
steps:
- until: type:Ready,[^}]*status:True
- run: load 9209 'lambda run, t:[run.get(f"/orders/{t}/{i}") for i in range(2)] + [run.hang_up()]'
until: type:Ready,[^}]*status:True
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: sockets, emptyDir: {}}]
      containers:
      - name: main
        image: lab/programs:1
        args:
        - |
          cat >haproxy.cfg <<END
          global
            maxconn 2000
            nbthread 1
            hard-stop-after 30s
            log stdout format raw local0 notice
          defaults
            mode http
            log global
            timeout connect 10s
            timeout client 30s
            timeout server 30s
          frontend web
            bind 127.0.0.1:9209
            monitor-uri /healthz
            stick-table type string len 64 size 100k expire 10m store http_req_rate(1m)
            http-request track-sc0 path
            default_backend app
          backend app
            server app 127.0.0.1:9219 check inter 20s
          frontend origin
            bind 127.0.0.1:9219
            http-request return status 200 content-type text/plain string ok
          END
          exec haproxy -W -db -S /sockets/master -f haproxy.cfg
        volumeMounts: [{name: sockets, mountPath: /sockets}]
        resources: {requests: {cpu: 50m, memory: 90Mi}}
        readinessProbe: {httpGet: {host: 127.0.0.1, port: 9209, path: /healthz}, initialDelaySeconds: 15, periodSeconds: 15, timeoutSeconds: 5}
        livenessProbe: {tcpSocket: {host: 127.0.0.1, port: 9209}, initialDelaySeconds: 90, periodSeconds: 30, timeoutSeconds: 5}
      - name: reloader
        image: lab/programs:1
        command:
        - python3
        - -uc
        - |
          import signal, socket, sys, time
          signal.signal(signal.SIGTERM, lambda *_: sys.exit())
          while True:
              time.sleep(300)
              with socket.socket(socket.AF_UNIX) as master:
                  master.settimeout(60)
                  try:
                      master.connect('/sockets/master')
                      master.sendall(b'reload\n')
                      master.recv(4096)
                      print('reload requested')
                  except OSError as reason:
                      print('reload not confirmed:', reason)
        volumeMounts: [{name: sockets, mountPath: /sockets}]
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
