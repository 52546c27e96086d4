#!/usr/bin/env bash
# Purpose: a function that finds the tool that inspects and restores snapshots. Kubernetes' images of etcd before 3.5.23 and
#          3.6.5 have no etcdutl.
# Inputs:  none
# Effect:  none by itself

# find_snapshot_tool <etcd image>: sets tool_image and tool_name, and pulls that image if necessary
# shellcheck disable=SC2034 # the results
find_snapshot_tool() {
  local said
  tool_image=$1 tool_name=etcdutl
  if timeout 60 ctr -n k8s.io run --rm "$1" "kubeone-tool-$$-$RANDOM" etcdutl version >/dev/null 2>&1 </dev/null; then return 0; fi
  said=$(timeout 60 ctr -n k8s.io run --rm "$1" "kubeone-tool-$$-$RANDOM" etcd --version 2>&1 </dev/null) ||
    fail "could not run the image $1: ${said##*$'\n'}" "check containerd on the host, then retry"
  case $said in
    # Until 3.6, etcdctl has the same snapshot commands.
    *'etcd Version: 3.5.'*) tool_name=etcdctl ;;
    *'etcd Version: 3.6.'*)
      # ClusterImages lists this image for mirrors.
      tool_image=${1%/*}/etcd:3.6.5-0
      if [[ -n $(timeout 30 ctr -n k8s.io images list -q "name==$tool_image") ]]; then return 0; fi
      said=$(pull "$tool_image" /dev/stdout) ||
        fail "$1 has no etcdutl, and $tool_image could not be pulled: ${said##*$'\n'}" \
          "copy that image to the registry (kubeone-client mirror-images), then retry"
      ;;
    *) fail "could not run etcdutl in the image $1" "use an etcd image that contains it" ;;
  esac
}
