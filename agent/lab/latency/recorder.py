"""Runs the cases that `record` describes, and prints one line of JSON for each run."""
import collections
import contextlib
import itertools
import json
import os
import selectors
import signal
import socket
import subprocess
import sys
import time

import loads
from cgroups import Cgroup, node_wait_micros

CPUS = len(os.sched_getaffinity(0))
SAMPLE_SECONDS = 0.1
TIMEOUT_SECONDS = 180
NEIGHBOUR_WEIGHT = 0.18  # on each CPU, as a share of the server's weight. The neighbour then takes 15 % of a single thread's time
GUNICORN = 'exec gunicorn --pythonpath "$HERE" --workers {} --log-level error --bind 127.0.0.1:$PORT server'
NGINX = 'sed s/PORT/$PORT/ "$HERE/nginx.conf" >$PORT.conf && exec nginx -e stderr -p . -c $PORT.conf -g "worker_processes {};"'
SERVERS = {
    'go': 'exec ./server',
    'node': 'exec ./node "$HERE/server.js"',
    'jvm': 'exec java -Xmx128m -cp . Server',
    'gunicorn': GUNICORN.format(CPUS + 1),
    'nginx': NGINX.format(CPUS),
    'go-1': 'GOMAXPROCS=1 exec ./server',
    'gunicorn-1': GUNICORN.format(1),
    'nginx-1': NGINX.format(1),
}


def wait_until(condition):
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            sys.exit('The server does not start or stop.')
        time.sleep(0.05)


def listens(address):
    with socket.socket() as probe:
        return probe.connect_ex(address) == 0


@contextlib.contextmanager
def running(server, cgroup):
    with socket.create_server(('127.0.0.1', 0)) as free:
        address = free.getsockname()
    process = subprocess.Popen(
        SERVERS[server], shell=True, start_new_session=True, preexec_fn=cgroup.join, stdout=sys.stderr,
        env={**os.environ, 'PORT': str(address[1]), 'HERE': sys.path[0], 'PYTHONDONTWRITEBYTECODE': '1'})
    try:
        wait_until(lambda: listens(address))
        yield address
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        wait_until(cgroup.is_empty)


@contextlib.contextmanager
def busy_neighbour(name):
    """Keeps each CPU busy from another cgroup, and yields that cgroup."""
    with Cgroup(name, NEIGHBOUR_WEIGHT * CPUS) as cgroup:
        loops = [
            subprocess.Popen(['taskset', '--cpu-list', str(cpu), 'sh', '-c', 'while :; do :; done'], preexec_fn=cgroup.join)
            for cpu in os.sched_getaffinity(0)]
        try:
            yield cgroup
        finally:
            for loop in loops:
                loop.kill()
                loop.wait()


def send(address, requests, seconds, sample, at_once=None):
    """Sends each request when it is due, without waiting for earlier answers. Returns the latencies in milliseconds, and the samples.

    With at_once, it keeps that many requests open instead, as a batch client does. Each request is then due when it is sent.
    """
    unsent = collections.deque(enumerate(requests))
    latencies = [None] * len(requests)
    samples = [sample()]
    start = time.monotonic()
    with selectors.DefaultSelector() as waiting:
        while (now := time.monotonic() - start) < TIMEOUT_SECONDS:
            next_sample = len(samples) * SAMPLE_SECONDS
            may_send = unsent and (at_once is None or len(waiting.get_map()) < at_once)
            next_request = unsent[0][1][0] if may_send else next_sample
            if now >= next_sample:
                samples.append(sample())
                if next_sample >= seconds and None not in latencies:
                    return latencies, samples
            elif now >= next_request:
                index, (_, millis) = unsent.popleft()
                if at_once:
                    requests[index] = (now, millis)
                connection = socket.socket()
                connection.connect(address)
                connection.sendall(b'GET /%d HTTP/1.0\r\n\r\n' % (1000 * millis))
                waiting.register(connection, selectors.EVENT_READ, index)
            for key, _ in waiting.select(min(next_sample, next_request) - now):
                if b' 200 ' not in (answer := key.fileobj.recv(4096)):
                    sys.exit(f'The server has answered {answer}.')
                latencies[key.data] = round(1000 * (time.monotonic() - start - requests[key.data][0]), 1)
                waiting.unregister(key.fileobj)
                key.fileobj.close()
    sys.exit('The server does not answer.')


def sampler(pod, container, neighbour):
    """Returns a function that reads all counters. Beside a neighbour, it reads the pressure once a second, because each read changes the kernel's sums."""
    calls = itertools.count()
    pressure = []

    def sample():
        if next(calls) % 10 == 0 or not neighbour:
            pressure[:] = container.pressure_micros() + [node_wait_micros()]
        of_neighbour = [pressure[2], neighbour.counters()[0]] if neighbour else []
        return container.counters() + pressure[:2] + pod.counters() + [container.stalled_micros()] + of_neighbour

    return sample


def measure(address, requests, at_once, pod, container, neighbour):
    latencies, samples = send(address, requests, loads.SECONDS, sampler(pod, container, neighbour), at_once)
    rows = [[value - first for value, first in zip(sample, samples[0])] for sample in samples[1:]]
    run = {
        'requests': [[round(due, 3), latency] for (due, _), latency in zip(requests, latencies)],
        'work_millis': [round(millis, 1) for _, millis in requests],
        'counters': [row[:6] for row in rows],
        'pod_counters': [row[6:10] for row in rows],
        'stalled_usec': [row[10] for row in rows],
    }
    if neighbour:
        run |= {
            'request_millis': 1000,
            'serving_request_millis': round(1000 * NEIGHBOUR_WEIGHT * CPUS),
            'node_some_usec': [row[11] for row in rows],
            'neighbour_usage_usec': [row[12] for row in rows],
        }
    return run


def record(case):
    server, shape, seed, level, period_millis, *limits = case.split(',')
    period = 1000 * int(period_millis)
    load = shape.removesuffix('+neighbour')
    requests = loads.requests(load, int(seed), CPUS)
    name = f'kubepods-exporter-latency-{os.getpid()}'
    with Cgroup(name) as pod, Cgroup(f'{name}/server') as container, running(server, container) as address:
        limited = {'container': [container], 'pod': [pod], 'both': [pod, container]}[level]
        send(address, [(i / 200, 1) for i in range(300)], 2, list)  # warms the server up
        free_cores = None
        for limit in limits:
            quota = -1
            if limit != 'none':
                quota = max(1000, round(period * float(limit[:-1]) * (free_cores if limit.endswith('x') else 0.001)))
            container.limit(-1, period)  # cgroup v1 rejects a quota above the parent's
            for cgroup in limited:
                cgroup.limit(quota, period)
            with contextlib.nullcontext() if load == shape else busy_neighbour(f'{name}-neighbour') as neighbour:
                run = measure(address, list(requests), loads.open_requests(load), pod, container, neighbour)
            if quota < 0:
                free_cores = run['counters'][-1][0] / 1e6 / loads.SECONDS
            setup = {'server': server, 'shape': shape, 'seed': int(seed), 'cpus': CPUS, 'level': level, 'period_usec': period, 'quota_usec': quota}
            print(json.dumps(setup | run, separators=(',', ':')), flush=True)


if __name__ == '__main__':
    os.nice(-20)
    for argument in sys.argv[1:]:
        record(argument)
