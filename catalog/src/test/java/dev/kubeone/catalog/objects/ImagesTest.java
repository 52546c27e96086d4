package dev.kubeone.catalog.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ImagesTest {
    private static final List<KubeObject> OBJECTS = Manifests.parse("""
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: all}
            spec:
              jobTemplate:
                spec:
                  template:
                    spec:
                      initContainers: [{name: i, image: "quay.io/init/i:1"}]
                      containers:
                        - {name: a, image: 'docker.io/library/a:1', env: [{name: image, value: no}]}
                        - name: b
                          image: registry.example.com:5000/b@sha256:0123 # the last
                      ephemeralContainers: [{name: e, image: quay.io/init/i:1}]
            ---
            apiVersion: example.com/v1
            kind: Database
            metadata: {name: custom}
            spec: {image: ghcr.io/db:2, other: {image: {tag: none}}}
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: databases.example.com}
            spec: {default: {image: not/one}}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: text}
            data:
              pod.yaml: |
                image: neither/this
            """);

    @Test
    void listsContainerAndCustomResourceImagesOnce() {
        assertThat(Images.of(OBJECTS))
                .containsExactly(
                        "quay.io/init/i:1",
                        "docker.io/library/a:1",
                        "registry.example.com:5000/b@sha256:0123",
                        "ghcr.io/db:2");
    }

    @Test
    void addsRegistryToBareImage() {
        assertThat(Images.in("mirror.example.com", "nginx:1")).isEqualTo("mirror.example.com/nginx:1");
    }
}
