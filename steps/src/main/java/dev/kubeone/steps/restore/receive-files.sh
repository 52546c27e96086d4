#!/usr/bin/env bash
# Purpose: store the backup's files, which arrive on standard input because they can exceed the size of a variable.
# Inputs:  WORK    the work directory
#          BYTES   their size
# Effect:  WORK/files, readable only by root

umask 077
part=$WORK/files.$$
trap 'rm -f "$part"' EXIT
cat >"$part"
if (($(stat -c %s "$part") != BYTES)); then fail "the backup's files arrived incomplete" "retry; nothing was stopped"; fi
mv -f "$part" "$WORK/files"
