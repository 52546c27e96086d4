#!/usr/bin/env bash
# Purpose: replace the service account tokens of this node's pods. A restarted kubelet requests all of them again.
# Inputs:  secret: TOKEN_KEY, the ID of the key that signs tokens
# Effect:  the kubelet is restarted if a token was signed with another key

tokens_current() { ! token_of_other_key "$TOKEN_KEY"; }

if tokens_current; then exit 0; fi
unit_does restart kubelet
changed "kubelet restarted"
wait_until 240 "the kubelet to replace all tokens" tokens_current ||
  fail "a pod on this node still has a token of the other key; $(kubelet_error)" \
    "run journalctl -u kubelet on the host, delete pods that are stuck in Terminating, then retry"
