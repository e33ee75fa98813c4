"""What packaging/test/helm checks: scenarios.py CHART SERVICE-MONITOR-DEFINITION"""

import json
import os
import subprocess
import sys
import threading
import time
import traceback
import urllib.error
from collections.abc import Callable
from pathlib import Path

import control_plane
import kubelet
import network
from control_plane import MACHINES, api, run, wait_for

CHART, SERVICE_MONITOR = sys.argv[1:]
PASSWORD = 'a "hard" \\ p@ss; ${word} é'
SERVICE = "chronik.default.svc.cluster.local"
SECURED = (
    "tls.secretName=tls,tls.internalSecretName=internal,auth.secretName=admin,rack.fromZone=true,"
    "external.enabled=true,external.type=NodePort,serviceMonitor.enabled=true,serviceMonitor.basicAuthSecretName=metrics"
)
QUICK = "minReadySeconds=0,heapOptions=-Xmx512m"
KCAT = ["kcat", "-b", "10.244.0.11:30092", "-X", "security.protocol=SASL_SSL", "-X", "ssl.ca.location=tls-ca.crt"]
ANN = [*KCAT, "-X", "sasl.mechanism=SCRAM-SHA-512", "-X", "sasl.username=ann", "-X", "sasl.password=of-ann"]
began = time.monotonic()


def expect(what: str, wanted: object, seen: object) -> None:
    assert wanted == seen, f"{what}: wanted {wanted}, saw {seen}"
    print(f"ok: {time.monotonic() - began:3.0f} s  {what}", flush=True)


def failure_of(action: Callable[[], object]) -> str:
    try:
        action()
    except (RuntimeError, urllib.error.HTTPError) as failure:
        return str(failure)
    return "no failure"


def chronik(arguments: str, text: str = "", pod: str = "chronik-0") -> str:
    return kubelet.containers[pod].execute("chronik", *arguments.split(), text=text)


def nodes(pod: str = "chronik-0") -> list[dict]:
    return json.loads(chronik("node list -o json", pod=pod))


def helm(release: str, values: str) -> None:
    run("helm", "upgrade", "--install", "--reuse-values", release, CHART, "--set", values)
    await_rollout(release)


def await_rollout(release: str) -> None:
    def is_done() -> bool:
        found = api(f"/apis/apps/v1/namespaces/default/statefulsets/{release}")
        status, counts = found["status"], ["replicas", "readyReplicas", "updatedReplicas"]
        is_current = status.get("observedGeneration") == found["metadata"]["generation"]
        return is_current and all(status.get(count) == found["spec"]["replicas"] for count in counts)

    wait_for(f"the rollout of {release}", is_done, 300)


def create_tls_secret(name: str, names: str) -> None:
    request = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    request += ["-days", "90"]
    run(*request, "-subj", f"/CN={name} CA", "-keyout", "ca.key", "-out", f"{name}-ca.crt")
    extensions = ["-addext", f"subjectAltName={names}", "-addext", "basicConstraints=CA:false"]
    signed = ["-CA", f"{name}-ca.crt", "-CAkey", "ca.key", "-keyout", "tls.key", "-out", "tls.crt"]
    run(*request, "-subj", "/CN=chronik", *extensions, *signed)
    files = ["--from-file=tls.key", "--from-file=tls.crt", f"--from-file=ca.crt={name}-ca.crt"]
    run("kubectl", "create", "secret", "generic", name, *files)


def install_secured() -> None:
    machines = ",".join(f"IP:{address}" for address in MACHINES.values())
    create_tls_secret("tls", f"DNS:{SERVICE},DNS:*.chronik-nodes.default.svc.cluster.local,{machines}")
    create_tls_secret("internal", "DNS:nodes")
    run("kubectl", "create", "secret", "generic", "admin", f"--from-literal=password={PASSWORD}\n")
    run("kubectl", "create", "-f", SERVICE_MONITOR)
    run("kubectl", "wait", "--for=condition=Established", "-f", SERVICE_MONITOR)
    helm("chronik", f"{SECURED},{QUICK}")
    expect("three nodes in three racks", ["zone-a", "zone-b", "zone-c"], sorted(node["rack"] for node in nodes()))
    chronik("topic create records -p 6")
    chronik("security user set ann", "of-ann")
    chronik("security acl add ann read,write topic:records")
    chronik("security acl add ann describe cluster")
    wanted = {f"{kubelet.containers[f'chronik-{i}'].host_ip}:{30093 + i}" for i in range(3)}
    expect("addresses for clients outside", wanted, {broker["name"] for broker in metadata()["brokers"]})
    wrong = failure_of(lambda: run(*ANN, "-X", "sasl.password=wrong", "-L", "-m", "2"))
    expect("a wrong password is rejected", True, "authentication" in wrong.lower())
    pod = ["--cacert", "tls-ca.crt", "--resolve", f"{SERVICE}:8080:{kubelet.containers['chronik-1'].ip}"]
    curl = ["curl", "-so/dev/null", "-w%{http_code}", "--noproxy", "*", *pod]
    metrics = f"https://{SERVICE}:8080/metrics"
    expect("metrics need a user", ["401", "200"], [run(*curl, metrics), run(*curl, "-uann:of-ann", metrics)])
    for path in ["v1/topics", "subjects"]:
        expect(f"/{path}", "200", run(*curl, f"-uadmin:{PASSWORD}", f"https://{SERVICE}:8080/{path}"))


def metadata() -> dict:
    return json.loads(run(*ANN, "-L", "-J", "-m", "30", "-t", "records"))


class Load:
    """An idempotent producer outside of Kubernetes."""

    def __init__(self) -> None:
        producer = [*ANN, "-P", "-E", "-t", "records", "-K:", "-X", "enable.idempotence=true"]
        with Path("producer.out").open("w") as log:
            self.kcat = subprocess.Popen(producer, stdin=subprocess.PIPE, stderr=log, text=True)
        self.count = 0
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.produce, daemon=True)
        self.thread.start()

    def produce(self) -> None:
        while not self.ended.wait(0.002):
            self.kcat.stdin.write(f"{self.count}:{'x' * 1000}\n")
            self.count += 1
        self.kcat.stdin.close()

    def finish(self) -> None:
        self.ended.set()
        self.thread.join()
        expect("every record is acknowledged", 0, self.kcat.wait(120))
        keys = sorted(map(int, run(*ANN, "-C", "-e", "-q", "-t", "records", "-f", "%k\n").split()))
        expect(f"each of {self.count} records exists once", True, keys == list(range(self.count)))


def restart_one_by_one() -> None:
    stops = []

    def record_smallest_isr(pod: str) -> None:
        stops.append((pod, min(len(partition["isrs"]) for partition in metadata()["topics"][0]["partitions"])))

    kubelet.before_stop.append(record_smallest_isr)
    helm("chronik", "config.num\\.partitions=4")
    kubelet.before_stop.clear()
    expect("each pod stops with all ISRs full", [("chronik-2", 3), ("chronik-1", 3), ("chronik-0", 3)], stops)


def evict(pod: str) -> None:
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}}
    api(f"{kubelet.PODS}/{pod}/eviction", "POST", eviction)


def await_replacement(pods: list[str], action: Callable[[], object]) -> None:
    before = [kubelet.containers[pod] for pod in pods]
    action()
    wait_for("new pods", lambda: all(kubelet.containers[old.name] is not old for old in before))
    await_rollout("chronik")


def evict_two() -> None:
    budget = "/apis/policy/v1/namespaces/default/poddisruptionbudgets/chronik"
    wait_for("the budget", lambda: api(budget)["status"]["disruptionsAllowed"])
    evict("chronik-1")
    expect("a second eviction is rejected", True, "429" in failure_of(lambda: evict("chronik-2")))


def scale() -> None:
    before = dict(kubelet.containers)
    helm("chronik", "replicas=4")
    expect("a fourth node joins", [0, 1, 2, 3], [node["id"] for node in nodes()])
    chronik("topic create wide -p 8")
    expect("scaling down needs a drain", True, "node drain 3" in failure_of(lambda: helm("chronik", "replicas=3")))
    chronik("node drain 3")
    helm("chronik", "replicas=3,drainedNodes={3}")
    chronik("node decommission 3")
    expect("the fourth node is gone", [0, 1, 2], [node["id"] for node in nodes()])
    expect("scaling restarts no pod", before, {name: kubelet.containers[name] for name in before})


def lose_a_volume() -> None:
    def delete() -> None:
        run("kubectl", "delete", "--wait=false", "pvc/data-chronik-0", "pod/chronik-0")

    await_replacement(["chronik-0"], delete)
    isrs = {len(partition["isrs"]) for partition in metadata()["topics"][0]["partitions"]}
    expect("a pod with an empty volume is ready when it has copied its replicas", {3}, isrs)


def restart_all() -> None:
    pods = [f"chronik-{i}" for i in range(3)]
    await_replacement(pods, lambda: run("kubectl", "delete", "pod", "--wait=false", *pods))
    check = json.loads(chronik("cluster upgrade check --max-wait 60 -o json"))
    expect("all pods come back together, at new addresses", True, check["ready"])


def grow_a_single_node() -> None:
    """Without TLS at first."""
    pod = "small-chronik-0"
    helm("small-chronik", f"replicas=1,{QUICK}")
    wait_for("the pod's name", lambda: pod in network.HOSTS.read_text())
    chronik("produce kept", "a record\n", pod)
    helm("small-chronik", "replicas=3")
    chronik("cluster upgrade check --max-wait 60", pod=pod)
    expect("a single node grows to three", [0, 1, 2], [node["id"] for node in nodes(pod)])
    expect("one node is too few again", True, "at least 3" in failure_of(lambda: helm("small-chronik", "replicas=1")))
    create_tls_secret("small", "DNS:*.small-chronik-nodes.default.svc.cluster.local")
    run("helm", "upgrade", "--reuse-values", "small-chronik", CHART, "--set", "tls.secretName=small")
    run("kubectl", "delete", "pods", "--all", "--wait=false")
    await_rollout("small-chronik")
    expect("it changes to TLS, and keeps its records", True, "a record" in chronik("consume kept -e", pod=pod))


def main() -> None:
    network.start()
    control_plane.start()
    for service in [kubelet.serve, network.serve_names, network.serve_node_ports]:
        threading.Thread(target=service, daemon=True).start()
    install_secured()
    load = Load()
    restart_one_by_one()
    await_replacement(["chronik-1"], evict_two)
    scale()
    lose_a_volume()
    restart_all()
    load.finish()
    run("helm", "uninstall", "chronik")
    wait_for("the pods to stop", lambda: not api(kubelet.PODS)["items"])
    grow_a_single_node()


def fail(failure: BaseException) -> None:
    for log in sorted(Path().glob("*.log")):
        print(f"---- {log}", *log.read_text().splitlines()[-25:], sep="\n", flush=True)
    traceback.print_exception(failure)
    os._exit(1)


threading.excepthook = lambda thread: fail(thread.exc_value)
sys.excepthook = lambda _type, failure, _traceback: fail(failure)
main()
os._exit(0)  # The kubelet's threads never end.
