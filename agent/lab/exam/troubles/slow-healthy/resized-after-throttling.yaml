# Each request needs more than a period's quota of 150m. After the resize it is not throttled again.
steps:
- until: ready:true
- run: >
    load 9005 'lambda run, t: run.get("/")';
    sleep 420;
    kubectl patch pod main --subresource resize -p '{"spec": {"containers": [{"name": "main", "resources": {"limits": {"cpu": "750m"}}}]}}'
until: 'limits:\{cpu:750m'
meanwhile: [throttled, throttled_in_bursts]
also: [cpu_contention, cpu_hog]
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    command:
    - node
    - -e
    - |
      require('http').createServer((request, response) => {
        for (const end = process.cpuUsage().user + 50000; process.cpuUsage().user < end;) require('crypto').pbkdf2Sync('a', 'b', 5000, 32, 'sha256');
        response.end();
      }).listen(9005).keepAliveTimeout = 0;
      process.on('SIGTERM', () => process.exit());
    resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {cpu: 150m, memory: 192Mi}}
