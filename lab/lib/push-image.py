#!/usr/bin/env python3
"""Puts an image that "docker save" wrote into a registry, its layers compressed with zstd: hosts of the lab share two cores,
and unpack those in a quarter of the time that gzip takes. containerd 1 reads such layers only with the media types of OCI.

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
        manifest = {
            "schemaVersion": 2,
            "mediaType": "application/vnd.oci.image.manifest.v1+json",
            "config": described("config.v1+json", push_blob(registry, repository, config), config),
            "layers": [described("layer.v1.tar+zstd", push_blob(registry, repository, layer), layer) for layer in layers],
        }
        body = json.dumps(manifest).encode()
        request("PUT", f"{registry}/v2/{repository}/manifests/{tag}", body, manifest["mediaType"])


if __name__ == "__main__":
    main()
