#!/usr/bin/env bash
# Purpose: read the members from the database file of this host's etcd. Up to 3.5, etcd uses and reports a separate
#          store. From 3.6 on, it uses the database. The two can differ:
#          https://etcd.io/blog/2025/zombie_members_upgrade/
#          No tool in the image of etcd 3.5 prints them.
# Inputs:  none
# Effect:  none

# The file is a bbolt database. Each page has a 16-byte header, followed by 16 bytes per entry that locate its key and value.
# Branch entries point to other pages. A bucket's value starts with its root page number or contains an inline page.
# etcd reuses pages while they are read, so each page is read with one call and validated before any number in it is trusted.

# load <offset> <length>: into the array "bytes"
load() { read -rd '' -a bytes < <(od -An -v -t u1 -j "$1" -N "$2" "$database" 2>/dev/null) || ((${#bytes[@]} > 0)); }

# number <offset in bytes> <size>: into "n"; little-endian
number() {
  local at
  n=0
  for ((at = $1 + $2 - 1; at >= $1; at--)); do n=$((n * 256 + ${bytes[at]:-0})); done
}

# text <offset in bytes> <size>
text() {
  local escaped
  printf -v escaped '\\x%02x' "${bytes[@]:$1:$2}"
  printf '%b\n' "${escaped//\\x00/}"
}

# visit_page <page> <depth> <function>: with up to three overflow pages
visit_page() {
  local -a bytes
  load $(($1 * page_size)) $((4 * page_size)) && number 0 8 && ((n == $1)) && visit 0 "$2" "$3"
}

# visit <offset in bytes> <depth> <function>: calls it with the key's offset, the key's size and the value's size of each entry,
# also of the pages below. Fails on a page that cannot be part of a small bucket.
visit() {
  local flags count entry at key
  number $(($1 + 8)) 2 && flags=$n
  number $(($1 + 10)) 2 && count=$n
  if ((flags < 1 || flags > 2 || count > 64 || $2 > 2 || SECONDS >= deadline)); then return 1; fi
  for ((entry = $1 + 16; entry < $1 + 16 + 16 * count; entry += 16)); do
    if ((flags == 1)); then
      number $((entry + 8)) 8
      visit_page "$n" $(($2 + 1)) "$3" || return 1
    else
      number $((entry + 4)) 4 && at=$((entry + n))
      number $((entry + 8)) 4 && key=$n
      number $((entry + 12)) 4
      "$3" "$at" "$key" "$n" || return 1
    fi
  done
}

print_value() { text $(($1 + $2)) "$3"; }

print_if_members() {
  if (($2 != 7)) || [[ $(text "$1" "$2") != members ]]; then return 0; fi
  number $(($1 + $2)) 8
  if ((n == 0)); then visit $(($1 + $2 + 16)) 0 print_value; else visit_page "$n" 0 print_value; fi
}

# each_bucket <function>: calls it as visit does
each_bucket() {
  local -a bytes
  local n page_size first meta=0
  load 0 32 && number 24 4 && page_size=$n || return 1
  if ((page_size < 4096 || page_size > 65536)); then return 1; fi
  # Use the meta page with the newer transaction.
  load 0 $((page_size + 80)) || return 1
  number 64 8 && first=$n
  number $((page_size + 64)) 8
  if ((n > first)); then meta=$page_size; fi
  number $((meta + 32)) 8
  visit_page "$n" 0 "$1"
}

# stored_members <database file> <seconds>: a line of JSON for each, once two reads agree. Fails if they do not in time.
stored_members() {
  local database=$1 deadline=$((SECONDS + $2)) found before=
  while ((SECONDS < deadline)); do
    if found=$(each_bucket print_if_members) && [[ -n $found ]]; then
      if [[ $found == "$before" ]]; then
        echo "$found"
        return 0
      fi
      before=$found
    fi
  done
  return 1
}
