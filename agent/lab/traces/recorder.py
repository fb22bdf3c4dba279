"""Runs inside the guest: starts the runs, loads them, and samples their cgroups every ten seconds. Amounts are in KiB."""
import itertools
import os
import subprocess
import sys
import threading
import time
from pathlib import Path

import runs
from client import Client

STAT = 'anon slab_reclaimable active_file inactive_file'.split()
SECONDS = {'healthy': 1800, 'leak': 2100}


class Run(Client):
    def __init__(self, label, part, port, name, mib, command, load):
        super().__init__(name, port, load)
        self.label = label
        self.cgroup = Path('/sys/fs/cgroup', name)
        self.cgroup.mkdir()
        (self.cgroup / 'memory.max').write_text(f'{mib}M')
        (self.cgroup / 'memory.oom.group').write_text('1')
        self.trace = open(f'{part}/{name}.tsv', 'w', buffering=1)
        self.trace.write(f'# label {label}\n# limit {mib * 1024}\n' + '\t'.join(['seconds', 'current', *STAT]) + '\n')
        os.makedirs(f'work/{name}', exist_ok=True)
        self.start = time.monotonic()
        self.process = subprocess.Popen(
            ['bash', '-c', f'echo $$ >{self.cgroup}/cgroup.procs; exec &>output\n{command}'], cwd=f'work/{name}',
            env={**os.environ, 'PORT': str(port), 'HERE': sys.path[0], 'PYTHONDONTWRITEBYTECODE': '1'})
        threading.Thread(target=self.drive, daemon=True).start()
        threading.Thread(target=self.sample).start()

    def sample(self):
        for _ in self.every(10, self.start):
            age = round(time.monotonic() - self.start)
            text = (self.cgroup / 'memory.stat').read_text() + 'current ' + (self.cgroup / 'memory.current').read_text()
            values = dict(line.split() for line in (text + (self.cgroup / 'memory.events').read_text()).splitlines())
            if values['oom_kill'] != '0':
                self.end(f'killed {age}')
            elif self.process.poll() is not None:
                self.end(f'exited {age}')
            else:
                self.trace.write('\t'.join([str(age), *(str(int(values[key]) // 1024) for key in ['current', *STAT])]) + '\n')
                if age >= SECONDS[self.label]:
                    self.end(f'survived {age}')

    def end(self, how):
        self.ended = True
        self.trace.write(f'# {how}\n')
        print(f'{self.name}: {how}; its load was up to {self.lag:.0f} s late', flush=True)
        (self.cgroup / 'cgroup.kill').write_text('1')


sys.setswitchinterval(5)  # By default, each thread that waits for the interpreter wakes 200 times a second, which overloads the guest.
subprocess.run('''mount -o loop work/disk /mnt && install -d -o postgres /mnt/postgres && mkdir /tmp/www &&
  setpriv --reuid postgres /usr/lib/postgresql/15/bin/initdb -N -A trust /mnt/postgres >/dev/null''', shell=True, check=True)
subprocess.run('busybox httpd -p 127.0.0.1:8000 -h /tmp/www', shell=True, check=True)  # The target of every Prometheus.
ports = itertools.count(9000)
for label, listed in ('leak', runs.LEAKS), ('healthy', runs.HEALTHY):
    for index, run in enumerate(listed):
        if run[0] in sys.argv[1:] or not sys.argv[1:]:
            Run(label, 'aside' if index % 3 == 2 else 'train', next(ports), *run)
            time.sleep(2)
for thread in threading.enumerate():
    if not thread.daemon and thread is not threading.current_thread():
        thread.join()
