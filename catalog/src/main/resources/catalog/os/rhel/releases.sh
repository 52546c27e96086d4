#!/usr/bin/env bash
# Purpose: define how the index of the Kubernetes repository is read in this OS family.
# Inputs:  none
# Effect:  none by itself

package_index() {
  local index
  index=$(fetch rpm/repodata/repomd.xml | grep -oE 'repodata/[^"]*primary\.xml\.gz')
  fetch "rpm/$index" | gzip -d
}
