# Has no requests and limits, like its chart.
until: ready:true
also: [cpu_contention]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        args:
        - |
          echo "scrape_configs: [{job_name: self, scrape_interval: 30s, static_configs: [{targets: ['127.0.0.1:9016']}]}]" >prometheus.yml
          exec prometheus --config.file prometheus.yml --storage.tsdb.path data --web.listen-address 127.0.0.1:9016
