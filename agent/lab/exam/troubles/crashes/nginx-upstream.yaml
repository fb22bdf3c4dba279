until: phase:Failed
problem: error
says: [host not found in upstream]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'user root; events {} http { server { location / { proxy_pass http://cart.invalid; } } }' >conf
      exec nginx -e stderr -c /tmp/conf
