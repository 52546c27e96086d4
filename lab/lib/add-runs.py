"""Adds finished runs to the index of a stopped local Temporal server, as a ten-minute schedule would leave them.

Usage: add-runs.py DATABASE COUNT
"""

import sqlite3
import sys


def add_runs(database: str, count: int) -> None:
    """Copies the oldest run of a cluster. The copies have no histories."""
    with sqlite3.connect(database) as connection:
        columns = [row[1] for row in connection.execute("PRAGMA table_info(executions_visibility)")]
        values = {
            "run_id": "printf('00000000-0000-7000-8000-%012d', n)",
            "workflow_type_name": "'ReconcileWorkflow'",
            **{
                name: f"datetime({name}, (-10 * n) || ' minutes') || '+00:00'"
                for name in ("start_time", "execution_time", "close_time")
            },
        }
        added = connection.execute(
            f"""INSERT INTO executions_visibility ({", ".join(columns)})
            WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?)
            SELECT {", ".join(values.get(name, name) for name in columns)} FROM numbers,
            (SELECT * FROM executions_visibility WHERE workflow_id LIKE 'cluster/%' AND status = 2
             ORDER BY start_time LIMIT 1)""",
            (count,),
        ).rowcount
    if added != count:
        sys.exit(f"{database} has no completed run of a cluster to copy")


if __name__ == "__main__":
    add_runs(sys.argv[1], int(sys.argv[2]))
