#!/usr/bin/env bash
# Purpose: last part of the timer's snapshot: moves the verified file to the others.
# Inputs:  none
# Effect:  /var/lib/kubeone-snapshots/<time in UTC>.db, which is complete as soon as it has that name
# shellcheck disable=SC2154 # of before-snapshot.sh and etcd/take-snapshot.sh

mv "$folder/$NAME.db" "$kept/$NAME.part"
chmod 600 "$kept/$NAME.part"
sync "$kept/$NAME.part"
mv "$kept/$NAME.part" "$kept/$taken.db"
changed "$kept/$taken.db"
prune 0 || fail "less than 15% of the disk of $kept is free" "free space on that disk"
