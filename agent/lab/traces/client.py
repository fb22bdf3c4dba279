"""Puts a load of runs.py on a program. As a command: client.py PORT LOAD, such as client.py 9000 'fill(300, 360)'."""
import http.client
import itertools
import socket
import struct
import sys
import time

import runs


class Client:
    def __init__(self, name, port, load):
        self.name, self.port, self.load = name, port, load
        self.connections, self.sent, self.lag, self.ended = {}, 0, 0, False

    def every(self, seconds, start):
        for t in itertools.count(0, seconds):
            time.sleep(max(0, start + t - time.monotonic()))
            if self.ended:
                return
            yield t

    def drive(self):
        for _ in self.every(2, time.monotonic()):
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


if __name__ == '__main__':
    Client(sys.argv[2], int(sys.argv[1]), eval(sys.argv[2], vars(runs))).drive()
