#!/bin/sh
# Purpose: create or migrate the Temporal server's two databases.
# Inputs:  SQL_PLUGIN SQL_HOST SQL_PORT SQL_USER SQL_PASSWORD, read by temporal-sql-tool
# Effect:  the databases temporal and temporal_visibility have the schema of this server version.
set -eu
for database in temporal temporal_visibility; do
  schema=temporal
  if [ "$database" = temporal_visibility ]; then schema=visibility; fi
  # The first two commands fail if the database already exists, so only the last one must succeed.
  temporal-sql-tool --db "$database" create >/dev/null 2>&1 || true
  temporal-sql-tool --db "$database" setup-schema -v 0.0 >/dev/null 2>&1 || true
  temporal-sql-tool --db "$database" update-schema --schema-name "postgresql/v12/$schema"
done
