"""Writes container images without a container engine."""

import gzip
import hashlib
import io
import json
import re
import subprocess
import tarfile
from collections.abc import Callable, Iterable
from pathlib import Path

Entry = tuple[tarfile.TarInfo, bytes]
Files = dict[str, bytes]


def file(name: str, content: bytes = b"", mode: int = 0o755) -> Entry:
    info = tarfile.TarInfo(name)
    info.size, info.mode, info.mtime = len(content), mode, 1_600_000_000
    return info, content


def node(name: str, kind: bytes, target: object = "", mode: int = 0o755) -> Entry:
    info, _ = file(name, mode=mode)
    info.type, info.linkname = kind, str(target)
    return info, b""


def symlink(name: str, target: object) -> Entry:
    return node(name, tarfile.SYMTYPE, target)


def hard_link(name: str, target: object) -> Entry:
    return node(name, tarfile.LNKTYPE, target)


def tar(*entries: Entry) -> bytes:
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w") as archive:
        for info, content in entries:
            archive.addfile(info, io.BytesIO(content))
    return out.getvalue()


def archive_of(files: Files, *more: Entry) -> bytes:
    return tar(*(file(name, content) for name, content in files.items()), *more)


def copies(paths: Iterable[object]) -> list[Entry]:
    return [file(str(path).lstrip("/"), Path(str(path)).read_bytes()) for path in paths]


def with_libraries(executable: str) -> list[Entry]:
    listing = subprocess.run(["ldd", executable], capture_output=True, text=True, check=False).stdout
    # An image has no ld.so.cache, so a library that only the cache finds goes to a standard folder.
    paths = re.findall(r"(/\S+) \(", listing)
    elsewhere = [Path(path) for path in paths if not path.startswith(("/lib", "/usr/lib"))]
    return copies([executable, *paths]) + [file(f"usr/lib/{path.name}", path.read_bytes()) for path in elsewhere]


def gzipped(data: bytes) -> bytes:
    return gzip.compress(data, 1, mtime=0)


def zstd(data: bytes) -> bytes:
    return subprocess.run(["zstd", "-1"], input=data, capture_output=True, check=True).stdout


def sha256(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def encoded(value: object) -> bytes:
    return json.dumps(value).encode()


def configuration(layers: list[bytes], architecture: str = "amd64", **run: object) -> bytes:
    return encoded({"architecture": architecture, "os": "unknown" if architecture == "unknown" else "linux",
                    "config": {"Entrypoint": None, "Volumes": None, **run},
                    "rootfs": {"type": "layers", "diff_ids": [f"sha256:{sha256(layer)}" for layer in layers]}})


def docker_files(layers: list[bytes], config: bytes) -> Files:
    """The format of `docker save` before Docker 25."""
    files = {f"{number}/layer.tar": layer for number, layer in enumerate(layers)}
    name = f"{sha256(config)}.json"
    manifest = [{"Config": name, "RepoTags": ["app:1"], "Layers": list(files)}]
    return {**files, name: config, "manifest.json": encoded(manifest)}


def oci_files(layers: list[bytes], *configs: bytes, compress: Callable[[bytes], bytes] = gzipped) -> Files:
    """A nested index with an image for each configuration, and a platform that was not pulled."""
    files = {"oci-layout": encoded({"imageLayoutVersion": "1.0.0"})}

    def blob(kind: str, data: bytes) -> dict[str, object]:
        files[f"blobs/sha256/{sha256(data)}"] = data
        return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": f"sha256:{sha256(data)}", "size": len(data)}

    stored = [blob("layer.v1.tar+" + ("zstd" if compress is zstd else "gzip"), compress(layer)) for layer in layers]
    manifests = [blob("manifest.v1+json", encoded({"config": blob("config.v1+json", each), "layers": stored}))
                 for each in configs]
    absent = {"digest": "sha256:" + "0" * 64, "platform": {"os": "linux", "architecture": "s390x"}}
    index = blob("index.v1+json", encoded({"manifests": [absent, *manifests]}))
    index["annotations"] = {"io.containerd.image.name": "app:1"}
    return {**files, "index.json": encoded({"schemaVersion": 2, "manifests": [index]})}
