"""A real API server with etcd on loopback. It has no controllers, and a stand-in for the kubelets."""

import asyncio
import base64
import hashlib
import http.client
import json
import re
import socket
import ssl
import subprocess
import threading
import time

TOKEN = "benchmark"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Cluster:
    def __init__(self, directory):
        self.directory = directory
        self.certificate, self.key = directory / "server.crt", directory / "server.key"
        self.port = free_port()
        self.processes = []
        self.connections = threading.local()
        self.log = b""
        self.in_a_row = 0
        self.requests = 0
        self.loop = asyncio.new_event_loop()
        self.loop.set_exception_handler(lambda *error: None)  # clients leave at any time
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=api", "-addext", "subjectAltName=IP:127.0.0.1",
             "-out", self.certificate, "-keyout", self.key],
            check=True, capture_output=True)
        self.client_tls = ssl.create_default_context(cafile=self.certificate)
        self.server_tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.server_tls.load_cert_chain(self.certificate, self.key)

    def spawn(self, *command):
        with open(self.directory / "servers.log", "a") as log:
            self.processes.append(subprocess.Popen(command, stdout=log, stderr=log))

    def start(self):
        etcd = f"http://127.0.0.1:{free_port()}"
        (self.directory / "tokens").write_text(f"{TOKEN},admin,1,system:masters\n")
        self.spawn("etcd", f"--data-dir={self.directory}/etcd", f"--listen-client-urls={etcd}", f"--advertise-client-urls={etcd}",
                   f"--listen-peer-urls=http://127.0.0.1:{free_port()}", "--unsafe-no-fsync")
        self.spawn("kube-apiserver", f"--etcd-servers={etcd}", "--bind-address=127.0.0.1", f"--secure-port={self.port}",
                   "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/16",
                   f"--tls-cert-file={self.certificate}", f"--tls-private-key-file={self.key}", f"--token-auth-file={self.directory}/tokens",
                   f"--service-account-key-file={self.key}", f"--service-account-signing-key-file={self.key}", "--service-account-issuer=api",
                   "--disable-admission-plugins=ServiceAccount,TaintNodesByCondition", "--authorization-mode=RBAC")
        for _ in range(120):
            try:
                return self.send("GET", "/api/v1/namespaces/default")
            except OSError:
                self.connections.until = 0
                time.sleep(1)
        raise OSError("The API server has not started:\n" + (self.directory / "servers.log").read_text()[-2000:])

    def stop(self):
        for process in self.processes:
            process.kill()
            process.wait()

    def send(self, method, path, body=None):
        if time.monotonic() > getattr(self.connections, "until", 0):  # the server closes an idle connection
            self.connections.until = time.monotonic() + 30
            self.connections.own = http.client.HTTPSConnection("127.0.0.1", self.port, context=self.client_tls)
        self.connections.own.request(method, path, body and json.dumps(body), {"Authorization": "Bearer " + TOKEN, "Content-Type": "application/json"})
        response = self.connections.own.getresponse()
        text = response.read()
        if response.status >= 300:
            raise OSError(f"{path}: {text}")
        return json.loads(text)

    def create(self, path, body, status=None):
        created = self.send("POST", path, body)
        if status:
            self.send("PUT", f"{path}/{body['metadata']['name']}/status", {**created, "status": {**created["status"], **status}})
        return created

    def kubeconfig(self, port):
        file = self.directory / f"kubeconfig-{port}"
        file.write_text(f"""
current-context: a
contexts: [{{name: a, context: {{cluster: a, user: a, namespace: shop}}}}]
clusters: [{{name: a, cluster: {{server: 'https://127.0.0.1:{port}', certificate-authority: {self.certificate}}}}}]
users: [{{name: a, user: {{token: {TOKEN}}}}}]
""")
        return str(file)

    def serve(self, handler, tls=None):
        server = asyncio.run_coroutine_threadsafe(asyncio.start_server(handler, "127.0.0.1", 0, ssl=tls), self.loop).result()
        return server.sockets[0].getsockname()[1]

    def distant(self, round_trip):
        """Returns a port at which all data, and the TCP handshake, take as long as on a network with this round trip."""

        async def pipe(reader, writer):
            while data := await reader.read(1 << 20):
                self.loop.call_later(round_trip / 2, writer.write, data)
            self.loop.call_later(round_trip / 2, writer.close)

        async def connect(reader, writer):
            await asyncio.sleep(round_trip)
            from_server, to_server = await asyncio.open_connection("127.0.0.1", self.port)
            await asyncio.gather(pipe(reader, to_server), pipe(from_server, writer))

        return self.serve(connect)

    def counting(self, hold):
        """Returns a port that holds each request for a while. Requests that arrive meanwhile are parallel to it."""

        async def pipe(reader, writer):
            while data := await reader.read(1 << 20):
                if data.startswith(b"GET /"):
                    self.requests += 1
                    position = self.in_a_row + 1
                    await asyncio.sleep(hold)
                    self.in_a_row = max(self.in_a_row, position)
                writer.write(data)
            writer.close()

        async def connect(reader, writer):
            from_server, to_server = await asyncio.open_connection("127.0.0.1", self.port, ssl=self.client_tls)
            await asyncio.gather(pipe(reader, to_server), pipe(from_server, writer))

        return self.serve(connect, self.server_tls)

    def kubelet(self, agent_port):
        """Returns a port that serves one log for all containers, and forwards every pod's port to one agent."""

        async def connect(reader, writer):
            while (head := await reader.readuntil(b"\r\n\r\n")).startswith(b"GET /containerLogs"):
                writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(self.log), self.log))
            await forward(head, reader, writer, agent_port)

        return self.serve(connect, self.server_tls)


async def forward(head, reader, writer, port):
    """Passes one short request through a WebSocket (RFC 6455) of the protocol v4.channel.k8s.io."""

    def send(data):
        length = bytes([len(data)]) if len(data) < 126 else b"\x7e" + len(data).to_bytes(2, "big")
        writer.write(b"\x82" + length + data)

    key = re.search(rb"(?i)sec-websocket-key: (\S+)", head)[1] + b"258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
    writer.write(b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Protocol: v4.channel.k8s.io\r\n"
                 b"Sec-WebSocket-Accept: %s\r\n\r\n" % base64.b64encode(hashlib.sha1(key).digest()))
    for channel in b"\0", b"\1":
        send(channel + port.to_bytes(2, "little"))
    length = (await reader.readexactly(2))[1] & 127
    if length == 126:
        length = int.from_bytes(await reader.readexactly(2), "big")
    mask = await reader.readexactly(4)
    request = bytes(byte ^ mask[i % 4] for i, byte in enumerate(await reader.readexactly(length)))
    from_agent, to_agent = await asyncio.open_connection("127.0.0.1", port)
    to_agent.write(request[1:])
    while data := await from_agent.read(32_000):
        send(b"\0" + data)
    writer.close()
