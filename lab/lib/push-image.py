#!/usr/bin/env python3
"""Puts an image that "docker save" wrote into a registry, its layers compressed with zstd: hosts of the lab share two cores,
and unpack those in a quarter of the time that gzip takes. containerd 1 reads such layers only with the media types of OCI.

As in public registries, the tag names an index, which also lists 32-bit variants and an attestation. Those cannot run.
Only Docker's official images have a variant for 386.

Usage:  push-image.py ARCHIVE REGISTRY REPOSITORY:TAG…
"""

import gzip
import hashlib
import json
import subprocess
import sys
import tarfile
import urllib.error
import urllib.request

PLATFORMS = [
    {"os": "linux", "architecture": "386"},
    {"os": "linux", "architecture": "amd64"},
    {"os": "linux", "architecture": "arm", "variant": "v7"},
    {"os": "unknown", "architecture": "unknown"},
]


def request(method, url, body=None, kind="application/octet-stream"):
    asked = urllib.request.Request(url, data=body, method=method, headers={"Content-Type": kind})
    with urllib.request.urlopen(asked) as answer:
        return answer.headers


def push_blob(registry, repository, content):
    """The blob's digest, once the registry has it."""
    digest = "sha256:" + hashlib.sha256(content).hexdigest()
    try:
        request("HEAD", f"{registry}/v2/{repository}/blobs/{digest}")
    except urllib.error.HTTPError as missing:
        if missing.code != 404:
            raise
        place = request("POST", f"{registry}/v2/{repository}/blobs/uploads/", b"")["Location"]
        request("PUT", f"{place}{'&' if '?' in place else '?'}digest={digest}", content)
    return digest


def described(kind, digest, content):
    return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": digest, "size": len(content)}


def unpacked(layer: bytes) -> bytes:
    """Docker's containerd image store saves a layer as its registry served it."""
    return gzip.decompress(layer) if layer.startswith(b"\x1f\x8b") else layer


def push_manifest(place: str, manifest: dict[str, object], tag: str = "") -> dict[str, object]:
    """The manifest's descriptor, once the repository has it."""
    body = json.dumps({"schemaVersion": 2, **manifest}).encode()
    digest = "sha256:" + hashlib.sha256(body).hexdigest()
    request("PUT", f"{place}/manifests/{tag or digest}", body, manifest["mediaType"])
    return {"mediaType": manifest["mediaType"], "digest": digest, "size": len(body)}


def main():
    archive, registry, *references = sys.argv[1:]
    with tarfile.open(archive) as tar:
        saved = json.load(tar.extractfile("manifest.json"))[0]
        config = tar.extractfile(saved["Config"]).read()
        layers = [
            subprocess.run(["zstd", "-q", "-c"], input=unpacked(tar.extractfile(layer).read()), stdout=subprocess.PIPE, check=True).stdout
            for layer in saved["Layers"]
        ]
    for reference in references:
        repository, tag = reference.rsplit(":", 1)
        place = f"{registry}/v2/{repository}"
        entries = []
        for platform in PLATFORMS if repository.startswith("library/") else PLATFORMS[1:]:
            runs = platform["architecture"] == "amd64"
            settings = config if runs else json.dumps({**platform, "rootfs": {"type": "layers", "diff_ids": []}}).encode()
            manifest = {
                "mediaType": "application/vnd.oci.image.manifest.v1+json",
                "config": described("config.v1+json", push_blob(registry, repository, settings), settings),
                "layers": [described("layer.v1.tar+zstd", push_blob(registry, repository, layer), layer) for layer in layers if runs],
            }
            entries.append({**push_manifest(place, manifest), "platform": platform})
        entries[-1]["annotations"] = {"vnd.docker.reference.type": "attestation-manifest", "vnd.docker.reference.digest": entries[-3]["digest"]}
        push_manifest(place, {"mediaType": "application/vnd.oci.image.index.v1+json", "manifests": entries}, tag)


if __name__ == "__main__":
    main()
