"""The name server of an emulated cloud. Pods need it because they do not see /etc/hosts. It forwards nothing."""

import threading
from socket import inet_aton
from socketserver import BaseRequestHandler, StreamRequestHandler, ThreadingTCPServer, ThreadingUDPServer
from struct import pack

from lab_hosts import LAB, NETWORK

NO_SUCH_NAME = 3
IPV4 = b"\0\1\0\1"

# Addresses by name. An emulator adds the names of its resources.
RECORDS = {
    line.split()[0]: f"{NETWORK}.2"
    for line in (LAB / "lib" / "well-known-names.txt").read_text().splitlines()
    if line and line[0] != "#"
}


def respond(packet: bytes) -> bytes:
    end = packet.index(b"\0", 12)
    question, labels, at = packet[12 : end + 5], [], 12
    while at < end:
        labels.append(packet[at + 1 : at + 1 + packet[at]].decode())
        at += 1 + packet[at]
    address = RECORDS.get(".".join(labels).lower())
    answer = b""
    if address and question.endswith(IPV4):
        # The answer points to the name in the question, and is valid for a minute.
        answer = b"\xc0\x0c" + IPV4 + pack(">IH", 60, 4) + inet_aton(address)
    flags = 0x8580 if address else 0x8580 | NO_SUCH_NAME
    return packet[:2] + pack(">HHHHH", flags, 1, bool(answer), 0, 0) + question + answer


class UdpHandler(BaseRequestHandler):
    def handle(self) -> None:
        packet, socket = self.request
        socket.sendto(respond(packet), self.client_address)


class TcpHandler(StreamRequestHandler):
    def handle(self) -> None:
        while length := self.rfile.read(2):
            response = respond(self.rfile.read(int.from_bytes(length, "big")))
            self.wfile.write(pack(">H", len(response)) + response)


class TcpServer(ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True


def start(address: str) -> None:
    """Serves until the process exits."""
    for server in (ThreadingUDPServer((address, 53), UdpHandler), TcpServer((address, 53), TcpHandler)):
        threading.Thread(target=server.serve_forever, daemon=True).start()
