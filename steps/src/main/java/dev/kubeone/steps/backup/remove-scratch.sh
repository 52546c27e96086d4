#!/usr/bin/env bash
# Purpose: remove a scratch etcd.
# Inputs:  NAME  the directory's name
# Effect:  stops its containers and deletes the directory

remove_scratch "$NAME"
