#!/usr/bin/env bash
# Purpose: report the state and health of this host's etcd member.
# Inputs:  none
# Effect:  none; see report.sh

report_etcd with-health
