"""The runs: name, limit in MiB, command and load. A load is called every two seconds with the run and its age in seconds.

Labels are fixed here, before a run starts. Every third run of each list is kept aside until the method is fixed.
"""
import os
import random

NODE = 'node $HERE/server.js'
GO = '../server'
JAVA = 'java -cp .. -XX:-UsePerfData -XX:TieredStopAtLevel=1 %s Server'
GUNICORN = 'gunicorn --pythonpath $HERE -b 127.0.0.1:$PORT -t 600 %s server:app'
REDIS = 'redis-server --bind 127.0.0.1 --port $PORT --save "" --hz 2 %s'
MEMCACHED = 'memcached -u root -l 127.0.0.1 -p $PORT -t 1 -o no_lru_maintainer -m %d'
POSTGRES = '''cp -a /mnt/postgres /mnt/$PORT; exec setpriv --reuid postgres /usr/lib/postgresql/15/bin/postgres -D /mnt/$PORT -p $PORT -k /tmp \
  -c fsync=off -c max_connections=300 -c jit=off -c shared_buffers=%dMB'''
PROMETHEUS = '''mkdir -p /tmp/www/$PORT
echo "scrape_configs: [{job_name: a, scrape_interval: 15s, metrics_path: /$PORT/metrics, static_configs: [{targets: ['127.0.0.1:8000']}]}]" >p.yml
exec prometheus --config.file p.yml --storage.tsdb.path /mnt/$PORT --web.listen-address 127.0.0.1:$PORT'''
NGINX = '''head -c %dM /dev/zero >big; sync big; dd if=big iflag=nocache count=0
echo "user root; daemon off; pid $PWD/pid; worker_processes 2; events {}
  http { access_log $PWD/log; server { listen 127.0.0.1:$PORT; root %s; } }" >conf
exec nginx -e stderr -c $PWD/conf'''


def leak(kib, garbage=500, when=lambda t: True):
    return lambda run, t: run.get(f'/{t}/{kib if when(t) else 0}/{garbage}')


def fill(kib, seconds, garbage=500):
    """A cache that fills in a straight line for so many seconds, and then replaces its oldest entries."""
    return lambda run, t: run.get(f'/{t % seconds}/{kib}/{garbage}')


def hits(kib, keys, garbage=500):
    """A cache of random keys, which fills ever more slowly."""
    return lambda run, t: run.get(f'/{random.randrange(keys)}/{kib}/{garbage}')


def both(*loads):
    return lambda run, t: [load(run, t) for load in loads]


def redis(count, key, options=''):
    return lambda run, t: run.send(''.join(f'SET {key(t)}:{i} {"x" * 3500} {options}\r\n' for i in range(count(t))))


def memcached(count):
    return lambda run, t: run.send(''.join(f'set {t}:{i} 0 0 8000 noreply\r\n{"x" * 8000}\r\n' for i in range(count)))


def series(first, count):
    def load(run, t):
        if t % 14 == 0:
            with open(f'/tmp/www/{run.port}/new', 'w') as file:
                file.writelines(f'requests_total{{user="{i}",path="/orders/{i:0200}"}} {t}\n' for i in range(first(t), first(t) + count))
            os.rename(file.name, f'/tmp/www/{run.port}/metrics')
    return load


def rows(count):
    return lambda run, t: run.sql(f"create unlogged table if not exists t (a text); insert into t select repeat('x', 1000) from generate_series(1, {count})")


def reports(run, t):
    if t % 300 < 90 and t % 10 == 0:
        run.sql(f"set work_mem = '64MB'; select count(*) from (select repeat(g::text, 100) from generate_series(1, 20000) g order by 1) s", t % 300)
    elif t % 300 == 120:
        run.hang_up()


def download(kib, mib):
    return lambda run, t: run.get('/big', {'Range': f'bytes={(at := t // 2 * kib % (mib * 1024) * 1024)}-{at + kib * 1024 - 1}'})


def writer(path, kib):
    return f'''/usr/bin/python3 -c "
import time
file = open('{path}', 'wb', 0)
while True: file.write(bytes({kib} * 1024)); time.sleep(2)" &\n'''


LEAKS = [
    ('redis-without-maxmemory', 160, REDIS % '', redis(lambda t: 58, str)),
    ('node-objects', 224, NODE, leak(265)),
    ('go-objects', 224, GO, leak(185)),
    ('jvm-objects', 256, JAVA % '-XX:+UseSerialGC -Xms32m -Xmx400m', leak(215, 1000)),
    ('gunicorn-objects', 192, GUNICORN % '-w 2', leak(200, 100)),
    ('gunicorn-native', 160, GUNICORN % '', lambda run, t: run.get('/native/180/50')),
    ('go-goroutines', 192, GO, lambda run, t: run.get('/stuck/48/500')),
    ('postgres-connections', 192, POSTGRES % 16, lambda run, t: t % 12 == 0 and run.sql('select count(*) from pg_tables', t)),
    ('jvm-threads', 224, JAVA % '-XX:+UseSerialGC -Xmx48m -XX:MaxDirectMemorySize=1g', lambda run, t: run.get('/thread/140/300')),
    ('node-bursts', 224, NODE, leak(1600, when=lambda t: t % 120 < 20)),
    ('go-after-warm-up', 256, GO, both(fill(700, 120, 0), lambda run, t: run.get(f'/leak{t}/135/500'))),
    ('gunicorn-beside-page-cache', 192, writer('log', 400) + GUNICORN % '', leak(205, 100)),
    ('prometheus-labels', 128, PROMETHEUS, series(lambda t: t * 44, 616)),
    ('node-memory-volume', 160, writer('/dev/shm/spool', 160) + NODE, fill(10, 20)),
    ('redis-uneven-load', 160, REDIS % '', redis(lambda t: random.randrange(40, 130) if t % 400 < 200 else random.randrange(60), str)),
]

HEALTHY = [
    ('redis-maxmemory', 128, REDIS % '--maxmemory 80mb --maxmemory-policy allkeys-lru', redis(lambda t: 130, str)),
    ('redis-expiry', 128, REDIS % '', redis(lambda t: 60, str, 'EX 480')),
    ('redis-random-keys', 128, REDIS % '', redis(lambda t: 130, lambda t: random.randrange(150))),
    ('memcached-slow', 96, MEMCACHED % 64, memcached(21)),
    ('postgres-shared-buffers', 256, POSTGRES % 48, rows(200)),
    ('memcached-fast', 96, MEMCACHED % 64, memcached(60)),
    ('postgres-reports', 256, POSTGRES % 32, reports),
    ('prometheus-steady', 192, PROMETHEUS, series(lambda t: 0, 1500)),
    ('prometheus-new-target', 192, PROMETHEUS, series(lambda t: 0 if t < 700 else 1500, 1500)),
    ('nginx-page-cache', 128, NGINX % (200, '$PWD; open_file_cache max=9'), both(download(200, 200), download(200, 200))),
    ('nginx-dentries', 64, NGINX % (1, '/mnt'), lambda run, t: run.send(''.join(f'HEAD /{t}-{i:0200} HTTP/1.1\r\nHost: a\r\n\r\n' for i in range(10)), 100)),
    ('gunicorn-log-file', 160, writer('log', 250) + GUNICORN % '', fill(100, 60, 100)),
    ('gunicorn-recycled', 160, GUNICORN % '--max-requests 120', leak(500, 100)),
    ('gunicorn-steady', 128, GUNICORN % '-w 3', fill(50, 40, 100)),
    ('gunicorn-recycled-workers', 192, GUNICORN % '-w 3 --max-requests 60 --max-requests-jitter 30', leak(350, 100)),
    ('node-sawtooth', 192, NODE, fill(200, 60, 1500)),
    ('node-cache', 224, NODE, hits(400, 120)),
    ('node-load-waves', 224, NODE, lambda run, t: run.get(f'/{t % 120}/{600 if t % 600 < 240 else 0}/{1500 if t % 600 < 240 else 50}')),
    ('go-sawtooth', 160, GO, fill(1500, 60, 1000)),
    ('go-steps', 224, GO, lambda run, t: run.get(f'/{t}/{20000 if t in (20, 420, 1000) else 0}/700')),
    ('go-cache', 192, GO, fill(300, 360)),
    ('go-batches', 192, GO, lambda run, t: run.get(f'/{t % 60}/{1500 if t % 420 < 60 else 0}/200')),
    ('jvm-heap-expands', 256, JAVA % '-XX:+UseSerialGC -Xms16m -Xmx160m', fill(400, 300, 1500)),
    ('jvm-g1', 256, JAVA % '-XX:+UseG1GC -Xms32m -Xmx144m', hits(400, 100, 1500)),
    ('jvm-fixed-heap', 256, JAVA % '-XX:+UseSerialGC -Xms160m -Xmx160m', fill(300, 120, 1000)),
    ('node-warm-up', 160, NODE, fill(500, 150, 300)),
    ('jvm-quiet', 224, JAVA % '-XX:+UseParallelGC -Xms128m -Xmx128m', fill(50, 60, 200)),
]
