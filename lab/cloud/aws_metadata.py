"""The part of EC2's instance metadata service that the cloud controller manager reads."""

import json
from datetime import UTC, datetime, timedelta
from typing import Any

from werkzeug import Request, Response

from aws_account import REGION

ACCESS_KEY = "ASIALABINSTANCE"
TOKEN = "lab-metadata-token"
TOKEN_LIFETIME = "X-aws-ec2-metadata-token-ttl-seconds"


def respond(request: Request, instance: Any) -> Response:
    if (request.method, request.path) == ("PUT", "/latest/api/token"):
        return Response(TOKEN, headers={TOKEN_LIFETIME: request.headers[TOKEN_LIFETIME]})
    if instance.metadata_options.http_tokens == "required" and request.headers.get("X-aws-ec2-metadata-token") != TOKEN:
        return Response(status=401)
    text = documents(instance).get(request.path.removeprefix("/latest/").rstrip("/"))
    return Response(status=404) if text is None else Response(text)


def documents(instance: Any) -> dict[str, str]:
    identity = {"region": REGION, "availabilityZone": instance.availability_zone, "instanceId": instance.id}
    found = {
        "dynamic/instance-identity/document": json.dumps(identity),
        "meta-data/instance-id": instance.id,
        "meta-data/placement/availability-zone": instance.availability_zone,
    }
    if instance.iam_instance_profile:
        credentials = {
            "Code": "Success",
            "AccessKeyId": ACCESS_KEY,
            "SecretAccessKey": "lab",
            "Token": "lab",
            "Expiration": (datetime.now(UTC) + timedelta(hours=6)).isoformat(),
        }
        found["meta-data/iam/security-credentials"] = "role"
        found["meta-data/iam/security-credentials/role"] = json.dumps(credentials)
    return found
