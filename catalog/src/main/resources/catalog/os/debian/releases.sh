#!/usr/bin/env bash
# Purpose: define how the index of the Kubernetes repository is read in this OS family.
# Inputs:  none
# Effect:  none by itself

package_index() { fetch deb/Packages; }
