"""Starts and removes the lab hosts that back the servers of an emulated cloud."""

import os
import shutil
import subprocess
from pathlib import Path

LAB = Path(__file__).resolve().parent.parent
SEEDS = Path(os.environ.get("LAB_CACHE", "/var/cache/kubeone-lab")) / "run" / "seeds"
NETWORK = os.environ.get("LAB_SUBNET", "172.30.0.0/24").rsplit(".", 1)[0]
ADDRESSES = [f"{NETWORK}.{last}" for last in range(200, 251)]
NO_USER_DATA = b"#cloud-config\n{}\n"


def boot(name: str, address: str, user_data: bytes, platform: str = "") -> None:
    """Starts a host on which cloud-init runs the user data. The shell script `platform` runs before systemd."""
    seed = SEEDS / name
    seed.mkdir(parents=True, exist_ok=True)
    (seed / "user-data").write_bytes(user_data)
    (seed / "meta-data").write_text(f"instance-id: {name}\n")
    (seed / "platform.sh").write_text(platform)
    run("up", name, address, LAB_SEED=str(seed), LAB_ROLE="machine", LAB_DNS=f"{NETWORK}.1")


def remove(name: str) -> None:
    run("down", name)
    if (SEEDS / name).exists():
        shutil.rmtree(SEEDS / name)


def run(*arguments: str, **environment: str) -> None:
    script = LAB / "lib" / "hosts.sh"
    subprocess.run([script, *arguments], env={**os.environ, **environment}, check=True)
