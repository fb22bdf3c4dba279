"""benchmark.py OTHER_CHECKOUT [PODS]: times the plugin beside another built checkout and kubectl.

Needs etcd, kube-apiserver, kubectl and openssl in the PATH. The default of 30,000 pods takes 5 GB of memory, and kubectl needs more to print them.
Machines differ, so the CPU time for many pods is also given as a ratio to that of `kubectl get pods -o json`.
"""

import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import objects
from cluster import Cluster, free_port

OWN = Path(__file__).resolve().parents[3]
CRASH = "explain deploy/web --no-agents"


class Benchmark:
    def __init__(self, cluster, other):
        self.cluster = cluster
        self.checkouts = {"other": other, "this": OWN}
        self.near = cluster.kubeconfig(cluster.port)
        self.far = cluster.kubeconfig(cluster.distant(0.05))
        self.counted = cluster.kubeconfig(cluster.counting(0.5))

    def run(self, checkout, command, kubeconfig, expected):
        """Returns the seconds, CPU seconds and MiB."""
        environment = {**os.environ, "KUBECONFIG": kubeconfig, "HOME": str(self.cluster.directory), "PATH": f"{checkout}/deploy:{os.environ['PATH']}"}
        start = time.monotonic()
        with subprocess.Popen(["kubectl", *command.split()], env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
            output = process.stdout.read()
            usage = os.wait4(process.pid, 0)[2]
        seconds = time.monotonic() - start
        assert re.search(expected, output), f"{command}:\n{output}"
        while list(self.cluster.directory.glob(".cache/kubectl-kubepods/new-*")):
            time.sleep(0.2)
        return seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024

    def kubectl_cpu(self, scope, runs):
        """Returns the median CPU seconds that kubectl takes to print the pods of the scope, such as -A."""
        return statistics.median(self.run(OWN, f"get pods -o json {scope}", self.near, '"kind": "Pod"')[1] for _ in range(runs))

    def compare(self, title, command, kubeconfig, expected, runs=7, names=("other", "this"), kubectl_cpu=None):
        """The checkouts take turns. Prints the medians."""
        rounds = [[self.run(self.checkouts[name], command, kubeconfig, expected) for name in names] for _ in range(runs)]
        medians = [tuple(map(statistics.median, zip(*results))) for results in zip(*rounds)]
        print(f"{title:44}", *(f"{name}: %5.2f s, %5.2f CPU s, %3d MiB " % each for name, each in zip(names, medians)), flush=True)
        if kubectl_cpu:
            for name, (_, cpu, _) in zip(names, medians):
                print(f"  {name}: {cpu / kubectl_cpu:.1f} times the CPU of kubectl get pods -o json", flush=True)

    def count(self, command, names=("other", "this")):
        for name in names:
            self.cluster.in_a_row = self.cluster.requests = 0
            self.run(self.checkouts[name], command, self.counted, "")
            print(f"  {name}: {self.cluster.requests} requests, {self.cluster.in_a_row} in a row", flush=True)

    def add_troubles(self):
        """The agent is the demo, so the pod for it has the name of the demo's."""
        port = free_port()
        self.cluster.spawn("java", "-jar", OWN / "agent/target/kubepods-exporter.jar", "--demo", f"--web.listen-address=127.0.0.1:{port}")
        self.cluster.start()
        self.cluster.log = f"{objects.ago(31)} FATAL unknown store\n".encode()
        self.cluster.create("/api/v1/namespaces", {"metadata": {"name": "shop"}})
        objects.add_nodes(self.cluster, self.cluster.kubelet(port), port)
        objects.add_events(self.cluster, *objects.add_deployment(self.cluster, "shop", ["web-5d5d5d5d-bbbbb"], "Error"))
        objects.add_deployment(self.cluster, "shop", [f"cache-5d5d5d5d-bbbb{letter}" for letter in "bcdfgh"], "OOMKilled")
        self.compare("first call", "kubepods " + CRASH, self.near, "unknown store", runs=1)
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/api/v1/explain?pod=shop/cart") as report:
            objects.add_deployment(self.cluster, "shop", [json.load(report)["pod"]])

    def add_healthy(self, namespace, count):
        def add(number):
            pods = [f"app{number}-5d5d5d5d-{i:05}" for i in range(10)]
            return objects.add_deployment(self.cluster, namespace, pods, memory=f"{256 + number % 200}Mi")

        with ThreadPoolExecutor(4) as threads:
            return [{key: pod[key] for key in ("namespace", "name", "uid")} for pods in threads.map(add, range(count // 10)) for pod in pods]

    def explain(self):
        self.compare("crash", "kubepods " + CRASH, self.near, "unknown store")
        for title, command, expected in (
            ("crash", CRASH, "unknown store"),
            ("OOM kills in six pods", "explain deploy/cache --no-agents", "set resources"),
            ("throttling, with agents", "explain deploy/cart", "throttled"),
        ):
            self.compare(title + ", 50 ms", "kubepods " + command, self.far, expected)
            self.count("kubepods " + command)
        self.compare("kubectl describe, 50 ms", "describe pods -l app=web", self.far, "CrashLoopBackOff", names=["this"])

    def help_and_tab(self):
        self.compare("help", "kubepods explain --help", self.near, "--wait")
        self.compare("kubectl's help", "describe --help", self.near, "Usage", names=["this"])
        for title, kubeconfig in ("", self.near), (", 50 ms", self.far):
            self.compare("Tab" + title, "__complete kubepods explain we", kubeconfig, "web-5d")
            self.compare("kubectl's Tab" + title, "__complete logs we", kubeconfig, "web-5d", names=["this"])

    def crowd(self, pods):
        self.count("kubepods explain -A --no-agents", names=["this"])
        self.compare("crash, 50 ms", "kubepods " + CRASH, self.far, "unknown store")
        others = self.add_healthy("shop", 1_000)
        self.compare("crash, 50 ms, 1,000 other pods", "kubepods " + CRASH, self.far, "unknown store")
        for pod in others:
            objects.add_events(self.cluster, pod)
        self.compare("  and their 4,000 Events", "kubepods " + CRASH, self.far, "unknown store")
        for number in range(pods // 1_000 - 1):
            self.cluster.create("/api/v1/namespaces", {"metadata": {"name": f"team-{number}"}})
            self.add_healthy(f"team-{number}", 1_000)
        kubectl_cpu = self.kubectl_cpu("-A", runs=3)
        self.compare(f"top -A, {pods} pods", "kubepods top -A --no-agents", self.near, "7 in trouble", runs=3, kubectl_cpu=kubectl_cpu)
        self.compare(f"explain -A, {pods} pods", "kubepods explain -A --no-agents", self.near, "2 causes", runs=1, names=["this"], kubectl_cpu=kubectl_cpu)
        self.counted = self.cluster.kubeconfig(self.cluster.counting(0))
        self.count("kubepods explain -A --no-agents", names=["this"])


def main(other, pods=30_000):
    with tempfile.TemporaryDirectory() as directory:
        cluster = Cluster(Path(directory))
        try:
            benchmark = Benchmark(cluster, Path(other).resolve())
            benchmark.add_troubles()
            benchmark.explain()
            benchmark.help_and_tab()
            benchmark.crowd(int(pods))
        finally:
            cluster.stop()


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) > 1 else sys.exit(__doc__)
