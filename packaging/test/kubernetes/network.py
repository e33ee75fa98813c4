"""Stands in for the pod network, the cluster's DNS and kube-proxy. Both follow Kubernetes' own endpoint slices."""

import contextlib
import itertools
import random
import socket
import threading
import time
from pathlib import Path

from control_plane import MACHINES, api, run

HOSTS = Path("hosts")
DNS_DELAY_S = 2
addresses = (f"10.244.1.{last}" for last in itertools.count(1))
# The pods' addresses and ports behind each node port.
backends: dict[int, list[tuple[str, int]]] = {}


def start() -> None:
    run("ip", "link", "add", "pods", "address", "02:00:00:00:00:01", "up", "type", "bridge")
    for address in ["10.244.0.1", *MACHINES.values()]:
        run("ip", "address", "add", f"{address}/16", "dev", "pods")
    HOSTS.write_text("127.0.0.1 localhost\n")


def add_pod() -> str:
    """Returns a new address, which is also the name of its network namespace."""
    address = next(addresses)
    link = "pod" + address.rsplit(".", 1)[1]
    run("ip", "netns", "add", address)
    run("ip", "link", "add", link, "master", "pods", "up", "type", "veth", "peer", "eth0", "netns", address)
    run(
        "ip",
        "-n",
        address,
        "-batch",
        "-",
        text=f"address add {address}/16 dev eth0\nlink set eth0 up\nlink set lo up\n",
    )
    return address


def ready_endpoints() -> dict[str, list[tuple[dict, dict]]]:
    """Each service's endpoints, with their ports by name."""
    found: dict[str, list[tuple[dict, dict]]] = {}
    for part in api("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices")["items"]:
        ports = {port["name"]: port["port"] for port in part["ports"] or []}
        ready = [(each, ports) for each in part["endpoints"] or [] if each["conditions"]["ready"]]
        found.setdefault(part["metadata"]["labels"]["kubernetes.io/service-name"], []).extend(ready)
    return found


def serve_names() -> None:
    while True:
        lines = ["127.0.0.1 localhost"]
        for service, endpoints in ready_endpoints().items():
            for endpoint, _ in endpoints:
                name = f"{service}.default.svc.cluster.local"
                own = f"{endpoint['hostname']}.{name}" if "hostname" in endpoint else ""
                lines.append(f"{endpoint['addresses'][0]} {own} {name}")
        time.sleep(DNS_DELAY_S)
        # In place, because the file is mounted in the pods.
        with HOSTS.open("r+") as hosts:
            hosts.write("\n".join(lines).ljust(4095) + "\n")


def serve_node_ports() -> None:
    while True:
        endpoints = ready_endpoints()
        for service in api("/api/v1/namespaces/default/services")["items"]:
            for port in service["spec"]["ports"]:
                if "nodePort" not in port:
                    continue
                is_new = port["nodePort"] not in backends
                pods = endpoints.get(service["metadata"]["name"], [])
                backends[port["nodePort"]] = [(pod["addresses"][0], ports[port["name"]]) for pod, ports in pods]
                if is_new:
                    threading.Thread(target=accept, args=[port["nodePort"]], daemon=True).start()
        time.sleep(0.5)


def accept(port: int) -> None:
    server = socket.create_server(("", port))
    while True:
        threading.Thread(target=forward, args=[server.accept()[0], backends[port]], daemon=True).start()


def forward(client: socket.socket, pods: list[tuple[str, int]]) -> None:
    with client, contextlib.suppress(OSError, IndexError), socket.create_connection(random.choice(pods), 2) as pod:
        pod.settimeout(None)
        threading.Thread(target=copy, args=[pod, client], daemon=True).start()
        copy(client, pod)


def copy(source: socket.socket, target: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while chunk := source.recv(1 << 16):
            target.sendall(chunk)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)
