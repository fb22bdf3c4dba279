until: phase:Failed
problem: error
says: ["KeyError: 'DATABASE_URL'"]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'import os; url = os.environ["DATABASE_URL"]' >app.py
      exec python3 app.py
