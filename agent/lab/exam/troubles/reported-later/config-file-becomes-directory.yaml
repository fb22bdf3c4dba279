# https://github.com/kubernetes-sigs/kustomize/issues/2202
# A rollout switches to a ConfigMap whose key has another name. For a subPath that does not exist, the kubelet mounts an empty directory.
# Node.js prints the cause between its own source and a stack trace.
steps:
- until: ready:true
- run: >
    kubectl patch deploy main -p '{"spec": {"template": {"spec": {"volumes": [{"name": "config", "configMap": {"name": "staging"}}]}}}}'
until: restartCount:[1-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready]
says: ['EISDIR: illegal operation on a directory', 'staging|volumes?\W+config', 'subPath|rollout undo']
cure: true
---
kind: ConfigMap
metadata: {name: base}
data: {config.json: '{"port": 8080}'}
---
kind: ConfigMap
metadata: {name: staging}
data: {staging-config.json: '{"port": 8080}'}
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      volumes: [{name: config, configMap: {name: base}}]
      containers:
      - image: lab/programs:1
        command: [node, -e]
        args:
        - |
          process.on('SIGTERM', () => process.exit(0));
          const config = JSON.parse(require('fs').readFileSync('/app/config.json', 'utf8'));
          require('net').createServer(client => client.destroy()).listen(config.port, '0.0.0.0');
        volumeMounts: [{name: config, mountPath: /app/config.json, subPath: config.json}]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, timeoutSeconds: 30}
