"""Writes the image as one tar file: an OCI layout, which `docker load` and `podman load` accept.

oci.py OUT VERSION ARCHITECTURE GZIP_LEVEL DIRECTORY...     each directory is a layer
"""

import gzip
import hashlib
import io
import json
import sys
import tarfile

OCI = "application/vnd.oci.image."
SECOND = 10**9
USER = 1000
VOLUMES = ["/etc/kafka/secrets", "/mnt/shared/config", "/var/lib/kafka/data"]
WRITABLE = tuple(f".{path}" for path in [*VOLUMES, "/etc/confluent", "/home/appuser"])
CONTAINER = {
    "User": f"{USER}:{USER}",
    "Cmd": ["/etc/kafka/docker/run"],
    "Env": ["PATH=/usr/sbin:/usr/bin:/sbin:/bin:/opt/kafka/bin", "LANG=C.UTF-8", "HOME=/home/appuser"],
    "WorkingDir": "/home/appuser",
    "ExposedPorts": {"9092/tcp": {}, "8080/tcp": {}},
    "Volumes": {path: {} for path in VOLUMES},
    "Healthcheck": {"Test": ["CMD", "/etc/kafka/docker/health"], "Interval": 2 * SECOND, "StartPeriod": 60 * SECOND},
}


def digest(content: bytes) -> str:
    return "sha256:" + hashlib.sha256(content).hexdigest()


def path_of(blob: dict) -> str:
    return "blobs/" + blob["digest"].replace(":", "/")


def owned(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    """Writable paths belong to the node's user, and to group 0 for platforms that assign their own user."""
    writable = entry.name.startswith(WRITABLE)
    entry.uid, entry.gid, entry.uname, entry.gname = USER if writable else 0, 0, "", ""
    entry.mode |= 0o020 if writable else 0
    return entry


def layer(directory: str) -> bytes:
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as tar:
        tar.add(directory, ".", filter=owned)
    return content.getvalue()


def main(out: str, version: str, architecture: str, level: str, *directories: str) -> None:
    files: dict[str, bytes] = {}

    def blob(kind: str, content: bytes) -> dict:
        described = {"mediaType": OCI + kind, "digest": digest(content), "size": len(content)}
        files[path_of(described)] = content
        return described

    def encoded(value: object) -> bytes:
        return json.dumps(value).encode()

    plain = [layer(directory) for directory in directories]
    layers = [blob("layer.v1.tar+gzip", gzip.compress(each, int(level), mtime=0)) for each in plain]
    root = {"type": "layers", "diff_ids": [digest(each) for each in plain]}
    settings = {"architecture": architecture, "os": "linux", "config": CONTAINER, "rootfs": root}
    config = blob("config.v1+json", encoded(settings))
    parts = {"schemaVersion": 2, "mediaType": OCI + "manifest.v1+json", "config": config, "layers": layers}
    manifest = blob("manifest.v1+json", encoded(parts))
    manifest["annotations"] = {"org.opencontainers.image.ref.name": "chronik:latest"}
    files["index.json"] = encoded({"schemaVersion": 2, "manifests": [manifest]})
    files["oci-layout"] = encoded({"imageLayoutVersion": "1.0.0"})
    tags = ["chronik:latest", f"chronik:{version}"]
    files["manifest.json"] = encoded([{"Config": path_of(config), "RepoTags": tags, "Layers": [*map(path_of, layers)]}])
    with tarfile.open(out, "w") as tar:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            tar.addfile(entry, io.BytesIO(content))


if __name__ == "__main__":
    main(*sys.argv[1:])
