package dev.kubeone.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageNamesTest {

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:latest",
        "index.docker.io/nginx:1, docker.io/library/nginx:1",
        "team/web:1, docker.io/team/web:1",
        "localhost/web, localhost/web:latest",
        "registry:5000/web, registry:5000/web:latest",
        "registry:5000/web:1@sha256:abc, registry:5000/web@sha256:abc",
        "quay.io/team/web@sha256:abc, quay.io/team/web@sha256:abc"
    })
    void imagesAreNamedAsContainerdDoes(String written, String stored) {
        assertThat(ImageNames.fullName(written)).isEqualTo(stored);
    }
}
