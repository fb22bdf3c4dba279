# https://github.com/permitio/opal-helm-chart/issues/30
# For the Service opal, Kubernetes sets OPAL_PORT=tcp://ADDRESS. The program expects a number there.
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready]
says: ['ValueError: invalid literal for int', 'tcp://'] # the plugin passes this message on, and does not know its fix
---
kind: Service
metadata: {name: opal}
spec: {selector: {app: main}, ports: [{port: 7301}]}
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [python3, -uSc]
        args:
        - |
          import os
          def settings():
              return {"port": int(os.environ["OPAL_PORT"])}
          print("INFO loading settings")
          settings()
