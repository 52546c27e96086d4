# Runs a Temporal server with PostgreSQL, the Web UI and a KubeOne worker on one machine.
# See docs/guides/production.md before the first start. Ports are published on loopback only.
services:
  postgresql:
    image: docker.io/library/postgres:17.7
    restart: unless-stopped
    environment:
      POSTGRES_USER: temporal
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set a long random password in .env}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: [CMD-SHELL, pg_isready -U temporal]
      interval: 5s
      timeout: 3s
      retries: 30

  schema:
    image: docker.io/temporalio/admin-tools:1.31.2
    depends_on:
      postgresql: {condition: service_healthy}
    environment:
      SQL_PLUGIN: postgres12
      SQL_HOST: postgresql
      SQL_PORT: "5432"
      SQL_USER: temporal
      SQL_PASSWORD: ${POSTGRES_PASSWORD:?}
    volumes:
      - ./deploy/schema.sh:/schema.sh:ro
    entrypoint: [sh, /schema.sh]

  temporal:
    image: docker.io/temporalio/server:1.31.2
    restart: unless-stopped
    depends_on:
      schema: {condition: service_completed_successfully}
    environment:
      DB: postgres12
      DB_PORT: "5432"
      POSTGRES_SEEDS: postgresql
      POSTGRES_USER: temporal
      POSTGRES_PWD: ${POSTGRES_PASSWORD:?}
      BIND_ON_IP: 0.0.0.0
      DYNAMIC_CONFIG_FILE_PATH: /etc/temporal/dynamic-config.yaml
    volumes:
      - ./deploy/dynamic-config.yaml:/etc/temporal/dynamic-config.yaml:ro
    ports:
      - "127.0.0.1:7233:7233"
    healthcheck:
      test: [CMD-SHELL, "nc -z 127.0.0.1 7233"]
      interval: 5s
      timeout: 3s
      retries: 60
      start_period: 20s

  namespace:
    image: docker.io/temporalio/admin-tools:1.31.2
    depends_on:
      temporal: {condition: service_healthy}
    environment:
      TEMPORAL_ADDRESS: temporal:7233
      NAMESPACE: ${TEMPORAL_NAMESPACE:-default}
      RETENTION: ${RETENTION:-720h}
    volumes:
      - ./deploy/create-namespace.sh:/create-namespace.sh:ro
    entrypoint: [sh, /create-namespace.sh]

  ui:
    image: docker.io/temporalio/ui:2.53.3
    restart: unless-stopped
    depends_on:
      temporal: {condition: service_healthy}
    environment:
      TEMPORAL_ADDRESS: temporal:7233
    ports:
      - "127.0.0.1:8080:8080"

  worker:
    image: kubeone-worker
    build:
      context: .
      dockerfile: deploy/Dockerfile.worker
    restart: unless-stopped
    depends_on:
      namespace: {condition: service_completed_successfully}
    environment:
      TEMPORAL_ADDRESS: temporal:7233
      TEMPORAL_NAMESPACE: ${TEMPORAL_NAMESPACE:-default}
      KUBEONE_KNOWN_HOSTS: /ssh/known_hosts
      # Keys that may sign requests, as printed by `kubeone-client key`.
      KUBEONE_ALLOWED_SIGNERS: /ssh/allowed_signers
      # Address of the metrics and health endpoints.
      KUBEONE_MONITORING: 0.0.0.0:9464
      # Store for backups. Defaults to the worker volume.
      KUBEONE_SNAPSHOTS: ${KUBEONE_SNAPSHOTS:-}
      KUBEONE_SNAPSHOTS_ENDPOINT: ${KUBEONE_SNAPSHOTS_ENDPOINT:-}
      KUBEONE_SNAPSHOTS_ENCRYPTION: ${KUBEONE_SNAPSHOTS_ENCRYPTION:-}
      # Store for payloads that exceed Temporal's size limit. Clients need the same settings.
      KUBEONE_PAYLOADS: ${KUBEONE_PAYLOADS:-}
      KUBEONE_PAYLOADS_ENDPOINT: ${KUBEONE_PAYLOADS_ENDPOINT:-}
      KUBEONE_PAYLOADS_KEY: ${KUBEONE_PAYLOADS_KEY:-}
    ports:
      - "127.0.0.1:9464:9464"
    volumes:
      - worker:/var/lib/kubeone
      - ${KUBEONE_SSH_FOLDER:?set the SSH key directory in .env}:/ssh:ro

volumes:
  database:
  worker:
