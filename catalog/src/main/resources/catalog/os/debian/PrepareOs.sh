#!/usr/bin/env bash
# Purpose: additional setup for the Debian family: remove KubeOne's proxy settings for apt from an adopted host.
# Inputs:  none
# Effect:  only the managed proxy file remains

supersede /etc/apt/apt.conf.d/proxy.conf
