"""Runs inside the guest: starts the runs, loads them, and samples their cgroups every ten seconds. Amounts are in KiB."""
import http.client
import itertools
import os
import socket
import struct
import subprocess
import sys
import threading
import time
from pathlib import Path

import runs

STAT = 'anon slab_reclaimable active_file inactive_file'.split()
SECONDS = {'healthy': 1800, 'leak': 2100}


class Run:
    def __init__(self, label, part, port, name, mib, command, load):
        self.label, self.port, self.name, self.load = label, port, name, load
        self.connections, self.sent, self.lag, self.ended = {}, 0, 0, False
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

    def every(self, seconds, start):
        for t in itertools.count(0, seconds):
            time.sleep(max(0, start + t - time.monotonic()))
            if self.ended:
                return
            yield t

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

    def drive(self):
        for _ in self.every(2, self.start):
            with socket.socket() as probe:
                if probe.connect_ex(('127.0.0.1', self.port)) == 0:
                    break
        start = time.monotonic() + 2
        for t in self.every(2, start):
            try:
                self.load(self, t)
                self.lag = max(self.lag, time.monotonic() - start - t)
            except (OSError, http.client.HTTPException) as error:
                print(self.name, t, repr(error), flush=True)
                self.hang_up()

    def hang_up(self):
        while self.connections:
            self.connections.popitem()[1].close()

    def get(self, path, headers={}):
        connection = self.connections.setdefault('http', http.client.HTTPConnection('127.0.0.1', self.port))
        connection.request('GET', path, headers=headers)
        connection.getresponse().read()

    def send(self, text, reconnect_every=0):
        self.sent += 1
        if reconnect_every and self.sent % reconnect_every == 0:
            self.hang_up()
        if not self.connections:
            self.connections['raw'] = socket.create_connection(('127.0.0.1', self.port))
        self.connections['raw'].sendall(text.encode())
        try:
            self.connections['raw'].recv(1 << 16, socket.MSG_DONTWAIT)
        except BlockingIOError:
            pass

    def sql(self, query, session=0):
        """Speaks just enough of PostgreSQL's protocol 3.0, because a psql for every query costs too much."""
        def ask(kind, body):
            self.connections[session].sendall(kind + struct.pack('!i', len(body) + 4) + body)
            while not (answer := self.connections[session].recv(1 << 16)).endswith(b'Z\0\0\0\5I'):
                if not answer:
                    raise ConnectionResetError
        if session not in self.connections:
            self.connections[session] = socket.create_connection(('127.0.0.1', self.port))
            ask(b'', b'\0\3\0\0user\0postgres\0\0')
        ask(b'Q', query.encode() + b'\0')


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
