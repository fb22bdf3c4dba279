# Collects a batch for eight minutes, up to four fifths of its limit. It then processes and frees the batch, and rests.
until: ready:true
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command:
        - python3
        - -uc
        - |
          import os, signal, sys, time, zlib
          signal.signal(signal.SIGTERM, lambda *_: sys.exit())
          while True:
              batch, checksum = [], 0
              for _ in range(150):
                  batch.append(os.urandom(1024) * 2048)
                  time.sleep(3.2)
              for page in batch:
                  checksum = zlib.crc32(page, checksum)
                  time.sleep(0.4)
              print(f'processed {len(batch)} pages, checksum {checksum:08x}')
              del batch, page
              time.sleep(100)
        resources: {requests: {cpu: 30m, memory: 256Mi}, limits: {memory: 384Mi}}
