until: phase:Failed
problem: error
says: [cannot load certificate]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      echo 'user root; events {} http { server { listen 9072 ssl; ssl_certificate /tls/crt; ssl_certificate_key /tls/key; } }' >conf
      exec nginx -e stderr -c /tmp/conf
