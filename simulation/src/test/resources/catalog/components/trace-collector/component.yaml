# A component of these tests alone: all of what a component is stands in its folder.
name: trace-collector
title: deploy the trace collector
gives: traces of requests
wanted: features.alwaysPullImages.enable
namespace: tracing
ready: [Deployment/collector]
images:
  collector: quay.io/traces/collector:v1
manifests: [collector.yaml, namespace.yaml]
upstream: {none: It exists only in these tests.}
