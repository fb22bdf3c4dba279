"""A cgroup with a CPU limit, in cgroup v1 or v2. Both have the same scheduler."""
from pathlib import Path

ROOT = Path('/sys/fs/cgroup')
IS_V1 = (ROOT / 'cpu/cpu.shares').exists()


def fields(file):
    return {key: int(value) for key, value in map(str.split, file.read_text().splitlines())}


def throttled_micros(stat):
    return stat['throttled_time'] // 1000 if IS_V1 else stat['throttled_usec']


def waits_micros(directory):
    """Returns the totals of some and full in cpu.pressure."""
    return [int(line.split('total=')[1]) for line in (directory / 'cpu.pressure').read_text().splitlines()]


def node_wait_micros():
    return waits_micros(ROOT / 'unified' if IS_V1 else ROOT)[0]


class Cgroup:
    def __init__(self, name, weight=1):
        """The weight is a share of the server's."""
        self.cpu = (ROOT / 'cpu' if IS_V1 else ROOT).resolve() / name
        self.usage = (ROOT / 'cpuacct' if IS_V1 else ROOT).resolve() / name
        self.pressure = (ROOT / 'unified' if IS_V1 else ROOT) / name  # only cgroup v2 has pressure files
        self.directories = {self.cpu, self.usage, self.pressure}
        if not IS_V1:
            (self.cpu.parent / 'cgroup.subtree_control').write_text('+cpu')
        for directory in self.directories:
            directory.mkdir()
        # The server must wait for its quota, and not for other programs.
        (self.cpu / ('cpu.shares' if IS_V1 else 'cpu.weight')).write_text(str(round(weight * (50_000 if IS_V1 else 5_000))))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for directory in self.directories:
            directory.rmdir()

    def join(self):
        for directory in self.directories:
            (directory / 'cgroup.procs').write_text('0')

    def is_empty(self):
        return not (self.cpu / 'cgroup.procs').read_text()

    def limit(self, quota, period):
        """Both are in microseconds. A quota of -1 removes the limit."""
        if IS_V1:
            for file, value in ('quota', -1), ('period', period), ('quota', quota):
                (self.cpu / f'cpu.cfs_{file}_us').write_text(str(value))
        else:
            (self.cpu / 'cpu.max').write_text(f'{"max" if quota < 0 else quota} {period}')

    def counters(self):
        stat = fields(self.cpu / 'cpu.stat')
        usage = int((self.usage / 'cpuacct.usage').read_text()) // 1000 if IS_V1 else stat['usage_usec']
        return [usage, stat['nr_periods'], stat['nr_throttled'], throttled_micros(stat)]

    def pressure_micros(self):
        return waits_micros(self.pressure)

    def stalled_micros(self):
        return throttled_micros(fields(self.cpu / 'cpu.stat.local'))
