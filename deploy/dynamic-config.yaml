# Dynamic configuration of the Temporal server in docker-compose.yml. The server exits at start if this file is missing.
# https://docs.temporal.io/references/dynamic-configuration
{}
