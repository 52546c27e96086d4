#!/usr/bin/env bash
# Purpose: find the encryption keys that the values in etcd name.
# Inputs:  none
# Effect:  none; prints distinct lines of a directory below /registry and a prefix, which is empty for unencrypted values

# page <first key in base64>: also prints "/next KEY" if there are more. Decodes only the start of each key and value.
page() {
  ask_etcd /v3/kv/range -f --max-time 120 -d "{\"key\":\"$1\",\"range_end\":\"$(printf /registry0 | base64)\",\"limit\":500}" |
    tr '{}' '\n' | cut -c 1-3000 | awk -F'"' '
      function upTo(text, separator, count,    at, digit, bits, value, byte, decoded) {
        for (at = 1; at <= length(text) && count; at++) {
          digit = index("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", substr(text, at, 1))
          if (!digit) break
          value = value * 64 + digit - 1
          if ((bits += 6) < 8) continue
          bits -= 8
          byte = sprintf("%c", int(value / 2 ^ bits))
          value %= 2 ^ bits
          decoded = decoded byte
          if (byte == separator) count--
        }
        return decoded
      }
      $2 == "key" {
        last = $4
        split(upTo(last, "/", 3), path, "/")
        prefix = ""
        for (n = 6; n < NF; n++) if ($n == "value" && upTo(substr($(n + 2), 1, 12), ":", 2) == "k8s:enc:") prefix = upTo($(n + 2), ":", 5)
        if (!seen[path[3] " " prefix]++) print path[3] " " prefix
      }
      /"more": *true/ {print "/next " last}'
}

from=$(printf /registry/ | base64)
while [[ -n $from ]]; do
  found=$(page "$from")
  from=$(sed -n 's|^/next ||p' <<<"$found")
  sed -e '/^\/next /d' -e '/^$/d' <<<"$found"
done | sort -u
