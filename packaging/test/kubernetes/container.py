"""Runs a pod's container from the unpacked image: its command, environment, mounts, user and read-only root."""

import base64
import json
import os
import re
import shlex
import subprocess
from pathlib import Path

import network
from control_plane import MACHINES, api, run

ROOT = Path("bundle/rootfs").absolute()


class Container:
    def __init__(self, pod: dict) -> None:
        self.pod = pod
        self.name = pod["metadata"]["name"]
        self.spec = pod["spec"]["containers"][0]
        self.security = pod["spec"]["securityContext"]
        self.host_ip = MACHINES[pod["spec"]["nodeName"]]
        self.ip = network.add_pod()
        self.user = [str(self.security[key]) for key in ("runAsUser", "runAsGroup", "fsGroup")]
        self.environment = ["env", "-i", *(f"{name}={value}" for name, value in self.variables().items())]
        chroot = ["chroot", "--userspec={}:{}".format(*self.user), f"--groups={self.user[2]}", str(ROOT)]
        start = shlex.join(["exec", "setpriv", "--no-new-privs", *chroot, *self.environment, *self.spec["command"]])
        script = "\n".join([f"hostname {self.name}", *self.mounts(), start])
        apart = ["ip", "netns", "exec", self.ip, "unshare", "--mount", "--uts", "--pid", "--fork", "--kill-child"]
        with Path(f"{self.name}.log").open("a") as log:
            self.process = subprocess.Popen([*apart, "bash", "-ec", script], stdout=log, stderr=log)

    def pid(self) -> int:
        """That of the container's process 1."""
        return int(run("pgrep", "-P", str(self.process.pid)))

    def execute(self, *command: str, text: str = "") -> str:
        """As `kubectl exec`."""
        enter = ["nsenter", "-t", str(self.pid()), "-m", "-n", "-p", "-u", "-r", "-w", "-S", self.user[0]]
        return run(*enter, "-G", self.user[1], *self.environment, *command, text=text)

    def variables(self) -> dict[str, str]:
        image = json.loads(Path("bundle/config.json").read_text())["process"]["env"]
        found = dict(each.split("=", 1) for each in image)
        # From version 1.35 on, Kubernetes copies this label from the machine to the pod.
        zone = api(f"/api/v1/nodes/{self.pod['spec']['nodeName']}")["metadata"]["labels"]["topology.kubernetes.io/zone"]
        fields = {
            "metadata.name": self.name,
            "status.hostIP": self.host_ip,
            "metadata.labels['topology.kubernetes.io/zone']": zone,
        }
        found |= {"KUBERNETES_SERVICE_HOST": "10.244.0.1", "KUBERNETES_SERVICE_PORT": "6443"}
        for each in self.spec["env"]:
            if "valueFrom" in each:
                found[each["name"]] = fields[each["valueFrom"]["fieldRef"]["fieldPath"]]
            else:
                found[each["name"]] = re.sub(r"\$\((\w+)\)", lambda name: found.get(name[1], name[0]), each["value"])
        return found

    def mounts(self) -> list[str]:
        (ROOT / "etc/hosts").touch()
        commands = [f"mount --bind {ROOT} {ROOT}", f"mount -t proc proc {ROOT}/proc"]
        if self.spec["securityContext"]["readOnlyRootFilesystem"]:
            commands.append(f"mount -o remount,bind,ro {ROOT}")
        commands.append(f"mount --bind -o ro {network.HOSTS} {ROOT}/etc/hosts")
        for device in ["null", "zero", "random", "urandom"]:
            (ROOT / "dev" / device).touch()
            commands.append(f"mount --bind /dev/{device} {ROOT}/dev/{device}")
        volumes = {volume["name"]: volume for volume in self.pod["spec"]["volumes"]}
        for mount in self.spec["volumeMounts"]:
            target = Path(f"{ROOT}{mount['mountPath']}")
            target.mkdir(parents=True, exist_ok=True)
            mode = "ro" if mount.get("readOnly") else "rw"
            commands.append(f"mount --bind -o {mode} {self.directory(volumes[mount['name']])} {target}")
        return commands

    def directory(self, volume: dict) -> Path:
        """Like the kubelet's, a volume belongs to root and to the pod's fsGroup."""
        claim = volume.get("persistentVolumeClaim", {}).get("claimName")
        owner = api(f"/api/v1/namespaces/default/persistentvolumeclaims/{claim}") if claim else self.pod
        directory = Path("volumes", f"{owner['metadata']['uid']}-{volume['name']}")
        directory.mkdir(parents=True, exist_ok=True)
        os.chown(directory, 0, self.security["fsGroup"])
        directory.chmod(0o2775)
        if claim:
            (directory / "lost+found").mkdir(0o700, exist_ok=True)
        if settings := volume.get("projected") or volume.get("configMap") or volume.get("secret"):
            for source in settings.get("sources", [volume]):
                for name, content in self.files(source).items():
                    (directory / name).write_bytes(content)
                    (directory / name).chmod(settings["defaultMode"])
        return directory

    def files(self, source: dict) -> dict[str, bytes]:
        if "serviceAccountToken" in source:
            return {"token": run("kubectl", "create", "token", self.pod["spec"]["serviceAccountName"]).encode()}
        if "secret" in source:
            data = api(f"/api/v1/namespaces/default/secrets/{source['secret']['secretName']}")["data"]
            return {name: base64.b64decode(text) for name, text in data.items()}
        if "downwardAPI" in source:
            annotations = self.pod["metadata"]["annotations"]
            fields = {f"metadata.annotations['{name}']": text for name, text in annotations.items()}
            fields["metadata.namespace"] = "default"
            items = source["downwardAPI"]["items"]
            return {each["path"]: fields[each["fieldRef"]["fieldPath"]].encode() for each in items}
        if source["configMap"]["name"] == "kube-root-ca.crt":
            return {"ca.crt": Path("certificates/apiserver.crt").read_bytes()}
        data = api(f"/api/v1/namespaces/default/configmaps/{source['configMap']['name']}")["data"]
        paths = {each["path"]: data[each["key"]] for each in source["configMap"].get("items", [])}
        return {name: text.encode() for name, text in (paths or data).items()}
