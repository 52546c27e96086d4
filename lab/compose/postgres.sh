#!/bin/sh
# Purpose: the command of the stand-in for the postgres image.
# Inputs:  POSTGRES_USER, POSTGRES_PASSWORD, PGDATA
# Effect:  initializes an empty data directory, then runs PostgreSQL in place of this shell.
set -eu
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  printf '%s\n' "$POSTGRES_PASSWORD" >/tmp/password
  initdb --username "$POSTGRES_USER" --pwfile /tmp/password --encoding UTF8 --locale C --no-sync
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
fi
exec postgres -h '*' -k /tmp
