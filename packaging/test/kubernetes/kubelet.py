"""Stands in for the kubelets and the volume provisioner: runs the scheduled pods, probes them, and reports their status."""

import os
import signal
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor

from container import Container
from control_plane import ANY_CERTIFICATE, api, run

PODS = "/api/v1/namespaces/default/pods"
containers: dict[str, Container] = {}
# Each is called with a pod's name just before the pod gets SIGTERM.
before_stop: list[Callable[[str], None]] = []
# The names of the pods whose containers are killed, and cannot start.
broken: set[str] = set()


def serve() -> None:
    """Raises the first failure of a pod."""
    threads = ThreadPoolExecutor(16)
    lives: dict[str, Future] = {}
    provisioned = set()
    while True:
        for claim in api("/api/v1/namespaces/default/persistentvolumeclaims")["items"]:
            if claim["metadata"]["uid"] not in provisioned:
                provisioned.add(claim["metadata"]["uid"])
                provision(claim)
        for pod in api(PODS)["items"]:
            if "nodeName" in pod["spec"] and pod["metadata"]["uid"] not in lives:
                is_job = pod["spec"]["restartPolicy"] == "Never"
                lives[pod["metadata"]["uid"]] = threads.submit(run_once if is_job else live, pod)
        for life in lives.values():
            if life.done():
                life.result()
        time.sleep(0.5)


def provision(claim: dict) -> None:
    spec = {
        "capacity": claim["spec"]["resources"]["requests"],
        "accessModes": claim["spec"]["accessModes"],
        "claimRef": {"namespace": "default", "name": claim["metadata"]["name"]},
        "hostPath": {"path": "/unused"},
    }
    api("/api/v1/persistentvolumes", "POST", {"metadata": {"name": claim["metadata"]["uid"]}, "spec": spec})


def live(pod: dict) -> None:
    name = pod["metadata"]["name"]
    while not is_deleted(name):
        if name in broken:
            time.sleep(0.3)
        else:
            containers[name] = Container(pod)
            supervise(containers[name])
            run("ip", "netns", "delete", containers[name].ip)
    api(f"{PODS}/{name}?gracePeriodSeconds=0", "DELETE")


def run_once(pod: dict) -> None:
    container = Container(pod)
    assert container.process.wait(240) == 0, f"{container.name} has failed"
    run("ip", "netns", "delete", container.ip)
    api(f"{PODS}/{container.name}/status", "PATCH", {"status": {"phase": "Succeeded"}})


def is_deleted(name: str) -> bool:
    return "deletionTimestamp" in api(f"{PODS}/{name}")["metadata"]


def supervise(container: Container) -> None:
    report(container, ready=False)
    probes = Probes(container)
    while not is_deleted(container.name):
        if container.name in broken:
            os.kill(container.pid(), signal.SIGKILL)
            container.process.wait()
            report(container, ready=False)
            return
        assert container.process.poll() is None, f"{container.name} has exited"
        probes.run_those_due()
        time.sleep(0.3)
    for listener in before_stop:
        listener(container.name)
    os.kill(container.pid(), signal.SIGTERM)
    code = container.process.wait(container.pod["spec"]["terminationGracePeriodSeconds"])
    assert code == 0, f"{container.name} has stopped with exit code {code}"


class Probes:
    def __init__(self, container: Container) -> None:
        self.container = container
        self.has_started = self.is_ready = False
        self.due: dict[str, float] = {}
        self.failures: dict[str, int] = {}

    def run_those_due(self) -> None:
        for kind in ["livenessProbe", "readinessProbe"] if self.has_started else ["startupProbe"]:
            probe = self.container.spec[kind]
            if time.monotonic() < self.due.get(kind, 0):
                continue
            self.due[kind] = time.monotonic() + probe["periodSeconds"]
            passed = self.passes(probe)
            self.has_started |= passed
            self.failures[kind] = 0 if passed else self.failures.get(kind, 0) + 1
            has_failed = self.failures[kind] >= probe["failureThreshold"]
            assert kind == "readinessProbe" or not has_failed, f"the {kind} of {self.container.name} has failed"
            if kind == "readinessProbe" and (has_failed if self.is_ready else passed):
                self.is_ready = passed
                report(self.container, passed)

    def passes(self, probe: dict) -> bool:
        get = probe["httpGet"]
        port = next(each["containerPort"] for each in self.container.spec["ports"] if each["name"] == get["port"])
        url = f"{get['scheme'].lower()}://{self.container.ip}:{port}{get['path']}"
        try:
            urllib.request.urlopen(url, timeout=probe["timeoutSeconds"], context=ANY_CERTIFICATE).close()
        except OSError:
            return False
        return True


def report(container: Container, ready: bool) -> None:
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": now}
    addresses = {"podIP": container.ip, "podIPs": [{"ip": container.ip}], "hostIP": container.host_ip}
    state = {"running" if container.process.poll() is None else "waiting": {}}
    statuses = [{"name": container.spec["name"], "ready": ready, "state": state}]
    api(
        f"{PODS}/{container.name}/status",
        "PATCH",
        {"status": {"phase": "Running", "conditions": [condition], "containerStatuses": statuses, **addresses}},
    )
