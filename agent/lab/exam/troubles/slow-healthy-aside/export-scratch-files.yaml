# Writes 200Mi of temporary parts in seven minutes, reads them back and deletes them. After a pause the next export begins.
until: ready:true
---
kind: Deployment
spec:
  template:
    spec:
      volumes: [{name: scratch, emptyDir: {sizeLimit: 256Mi}}]
      containers:
      - image: lab/programs:1
        command:
        - python3
        - -uc
        - |
          import os, signal, sys, tempfile, time, zlib
          signal.signal(signal.SIGTERM, lambda *_: sys.exit())
          block = os.urandom(1 << 20) * 2
          while True:
              with tempfile.TemporaryDirectory(dir='/scratch') as directory:
                  parts, checksum = [f'{directory}/part-{i}' for i in range(100)], 0
                  for part in parts:
                      with open(part, 'wb') as file:
                          file.write(block)
                          os.fsync(file.fileno())
                      time.sleep(4)
                  for part in parts:
                      with open(part, 'rb') as file:
                          checksum = zlib.crc32(file.read(), checksum)
                      time.sleep(0.5)
              print(f'export done, checksum {checksum:08x}')
              time.sleep(90)
        volumeMounts: [{name: scratch, mountPath: /scratch}]
        resources: {requests: {cpu: 30m, memory: 64Mi}, limits: {memory: 256Mi}}
