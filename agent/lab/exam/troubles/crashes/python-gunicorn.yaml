# The master's own errors follow the cause.
until: phase:Failed
problem: error
says: [No module named 'shop_models']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'import shop_models' >app.py
      exec gunicorn --bind 127.0.0.1:9071 app:app
