#!/usr/bin/env python3
"""Hetzner Cloud on this machine: the part of its API that machine-controller uses, with lab hosts for servers.

Usage:  hetzner.py ADDRESS PORT   until it is ended; answers plain HTTP, the lab's front puts api.hetzner.cloud before it.
        On the address it is a name server, too, for pods: they do not see what hosts have in /etc/hosts.
Inputs: HCLOUD_TOKEN, the only token that is let in (default "lab-token"); as in lab/lib/settings.sh
Effect: a server is a host <prefix>NAME of lab/lib/hosts.sh, which cloud-init starts with the user data that came with the
        request. All are removed at the end.

What goes wrong is asked for with the label "lab-fault" of a server:
  quota      it is refused: resource_limit_exceeded
  no-boot    it is said to run, and there is no host
  no-join    it boots without its user data
  slow       it boots half a minute later
"""

import json
import os
import re
import signal
import subprocess
import sys
import threading
import time
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlparse

import lab_hosts
import name_server
from lab_hosts import ADDRESSES, LAB

TOKEN = os.environ.get("HCLOUD_TOKEN", "lab-token")

LOCATION = {
    "id": 1, "name": "fsn1", "description": "the lab", "country": "DE", "city": "Falkenstein",
    "latitude": 50.5, "longitude": 12.4, "network_zone": "eu-central",
}
SERVER_TYPES = [
    {
        "id": number, "name": name, "description": name, "cores": cores, "memory": 4.0, "disk": 40, "prices": [],
        "storage_type": "local", "cpu_type": "shared", "architecture": "x86", "deprecated": False, "locations": [],
    }
    for number, name, cores in ((1, "cx22", 2), (2, "cx32", 4))
]
IMAGE = {
    "id": 1, "status": "available", "type": "system", "name": "ubuntu-24.04", "description": "the lab's Debian",
    "disk_size": 5, "os_flavor": "ubuntu", "os_version": "24.04", "architecture": "x86", "rapid_deploy": False,
    "protection": {"delete": False}, "labels": {},
}


class Refused(Exception):
    """An answer that is an error: HTTP status, Hetzner's code, text."""


class Servers:
    """Servers by their ids; each boots, and is taken away, in a thread of its own."""

    def __init__(self):
        self.lock = threading.Lock()
        self.last_id = 100
        self.all = {}

    def next_id(self):
        with self.lock:
            self.last_id += 1
            return self.last_id

    def create(self, wanted):
        name, labels = wanted["name"], wanted.get("labels") or {}
        if not re.fullmatch(r"[a-z0-9.-]{1,63}", name):
            raise Refused(422, "invalid_input", f"invalid input in field 'name': {name}")
        if labels.get("lab-fault") == "quota":
            raise Refused(403, "resource_limit_exceeded", "server limit exceeded")
        number = self.next_id()
        with self.lock:
            others = self.all.values()
            if any(other["name"] == name for other in others):
                raise Refused(409, "uniqueness_error", f"server name is already used: {name}")
            taken = {address(other) for other in others}
            ip = next(ip for ip in ADDRESSES if ip not in taken)
            server = described(number, name, labels, str(wanted["server_type"]), ip, "initializing")
            self.all[number] = server
        threading.Thread(target=self.boot, args=(server, wanted.get("user_data", "")), daemon=True).start()
        return server

    def boot(self, server, user_data):
        fault = server["labels"].get("lab-fault")
        if fault == "slow":
            time.sleep(30)
        if fault != "no-boot":
            lab_hosts.boot(server["name"], address(server), lab_hosts.NO_USER_DATA if fault == "no-join" else user_data.encode())
        server["status"] = "running"
        print(f"server {server['name']} runs", flush=True)

    def delete(self, number):
        server = self.get(number)
        server["status"] = "deleting"
        threading.Thread(target=self.take_away, args=(server,), daemon=True).start()

    def take_away(self, server):
        if server["labels"].get("lab-fault") != "no-boot" and "lab-host" not in server["labels"]:
            lab_hosts.remove(server["name"])
        with self.lock:
            self.all.pop(server["id"], None)
        print(f"server {server['name']} is gone", flush=True)

    def get(self, number):
        with self.lock:
            if number not in self.all:
                raise Refused(404, "not_found", f"server with ID '{number}' not found")
            return self.all[number]

    def adopt(self, name):
        """A lab host that somebody else started is a server too, as a control plane that Terraform made."""
        said = subprocess.run([LAB / "lib" / "hosts.sh", "list"], stdout=subprocess.PIPE, text=True, check=True).stdout
        found = [line.split()[1] for line in said.splitlines() if line.split()[0] == name]
        with self.lock:
            if found and not any(server["name"] == name for server in self.all.values()):
                self.last_id += 1
                self.all[self.last_id] = described(self.last_id, name, {"lab-host": "adopted"}, "cx32", found[0], "running")

    def listed(self, query):
        if "name" in query:
            self.adopt(query["name"])
        selected = [part.split("==" if "==" in part else "=") for part in query.get("label_selector", "").split(",") if part]
        with self.lock:
            return [
                server
                for server in self.all.values()
                if query.get("name", server["name"]) == server["name"]
                and all(server["labels"].get(key) == value for key, value in selected)
            ]


SERVERS = Servers()


def described(number, name, labels, kind, ip, status):
    return {
        "id": number, "name": name, "status": status, "created": now(), "labels": labels,
        "public_net": {
            "ipv4": {"id": number, "ip": ip, "blocked": False, "dns_ptr": name},
            "ipv6": {"id": number, "ip": f"2001:db8:{number:x}::/64", "blocked": False, "dns_ptr": []},
            "floating_ips": [], "firewalls": [],
        },
        "private_net": [], "location": LOCATION, "image": IMAGE, "volumes": [], "load_balancers": [],
        "server_type": next(t for t in SERVER_TYPES if kind in (str(t["id"]), t["name"])),
        "included_traffic": 0, "rescue_enabled": False, "locked": False, "primary_disk_size": 40,
        "protection": {"delete": False, "rebuild": False},
    }


def address(server):
    return server["public_net"]["ipv4"]["ip"]


def now():
    return datetime.now(timezone.utc).isoformat()


def action(command, number):
    return {
        "id": number, "status": "success", "command": command, "progress": 100, "started": now(), "finished": now(),
        "resources": [{"id": number, "type": "server"}], "error": None,
    }


class Api(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    CATALOG = {"locations": [LOCATION], "server_types": SERVER_TYPES, "images": [IMAGE]}

    def answer(self, status, body):
        text = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def do(self, method):
        length = int(self.headers.get("Content-Length") or 0)
        body = json.loads(self.rfile.read(length)) if length else {}
        url = urlparse(self.path)
        query = {key: values[-1] for key, values in parse_qs(url.query).items()}
        _, _, kind, *rest = url.path.split("/")
        try:
            if self.headers.get("Authorization") != f"Bearer {TOKEN}":
                raise Refused(401, "unauthorized", "unable to authenticate")
            self.answer(*self.asked(method, kind, int(rest[0]) if rest else None, query, body))
        except Refused as refused:
            status, code, message = refused.args
            self.answer(status, {"error": {"code": code, "message": message, "details": None}})

    def asked(self, method, kind, number, query, body):
        if kind in self.CATALOG and method == "GET":
            return self.known(kind, number, query)
        if kind == "ssh_keys" and method == "POST":
            key = {"id": SERVERS.next_id(), "fingerprint": "", "labels": {}, "created": now(), **body}
            return 201, {"ssh_key": key}
        if kind == "ssh_keys" and method == "DELETE":
            return 200, {}
        if kind == "actions" and number:
            return 200, {"action": action("any", number)}
        if kind == "servers" and method == "POST":
            server = SERVERS.create(body)
            return 201, {
                "server": server, "action": action("create_server", server["id"]), "next_actions": [], "root_password": None,
            }
        if kind == "servers" and method == "DELETE":
            SERVERS.delete(number)
            return 200, {"action": action("delete_server", number)}
        if kind == "servers" and number:
            server = SERVERS.get(number)
            if method == "PUT":
                server["labels"] = body.get("labels", server["labels"])
            return 200, {"server": server}
        if method == "GET":
            return 200, paged(kind, SERVERS.listed(query) if kind == "servers" else [])
        raise Refused(404, "not_found", f"the lab's Hetzner does not know {method} {self.path}")

    def known(self, kind, number, query):
        found = [
            one for one in self.CATALOG[kind] if number in (None, one["id"]) and query.get("name", one["name"]) == one["name"]
        ]
        if number is None:
            return 200, paged(kind, found)
        if not found:
            raise Refused(404, "not_found", f"{kind} with ID '{number}' not found")
        return 200, {kind[:-1]: found[0]}

    def do_GET(self):
        self.do("GET")

    def do_POST(self):
        self.do("POST")

    def do_PUT(self):
        self.do("PUT")

    def do_DELETE(self):
        self.do("DELETE")


def paged(kind, all_of_them):
    page = {
        "page": 1, "per_page": 50, "previous_page": None, "next_page": None, "last_page": 1, "total_entries": len(all_of_them),
    }
    return {kind: all_of_them, "meta": {"pagination": page}}


def main():
    address, port = sys.argv[1], int(sys.argv[2])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    try:
        with ThreadingHTTPServer((address, port), Api) as server:
            name_server.start(address)
            print("Hetzner answers", flush=True)
            server.serve_forever()
    finally:
        for one in SERVERS.listed({}):
            SERVERS.take_away(one)


if __name__ == "__main__":
    main()
