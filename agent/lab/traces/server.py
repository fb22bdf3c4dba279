"""Answers like server.js, under gunicorn. With the key "native", it leaves SQLite databases of KEEP KiB open."""
import sqlite3

kept, databases = {}, []


def app(request, respond):
    _, key, keep, garbage = request['PATH_INFO'].split('/')
    cycle = [b'x' * 975 + bytes(1) * (i % 2 + 1) for i in range(int(garbage))]
    cycle.append(cycle)  # Only the collector of cycles frees this.
    if key == 'native':
        databases.append(sqlite3.connect(':memory:'))
        databases[-1].execute('create table t as select randomblob(?)', [int(keep) * 1024])
    else:
        kept[key] = [b'%975d' % i for i in range(int(keep))]
    respond('200 OK', [('Content-Length', '0')])
    return []
