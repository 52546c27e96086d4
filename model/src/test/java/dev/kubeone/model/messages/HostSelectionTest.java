package dev.kubeone.model.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostConfigBuilder;
import dev.kubeone.model.manifest.KubeletConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostSelectionTest {
    private static final HostConfig HOST = HostConfigBuilder.builder()
            .ipv6Addresses(List.of())
            .taints(List.of())
            .labels(Map.of())
            .annotations(Map.of())
            .kubelet(Defaults.of(KubeletConfig.class))
            .sudoPassword("")
            .hostname("w-1")
            .publicAddress("192.0.2.4")
            .privateAddress("10.0.0.4")
            .build();
    private static final Map<String, String> LABELS = Map.of("tier", "web", "example.com/empty", "");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|true",
                "tier=web|true",
                "tier == web|true",
                "tier=db|false",
                "tier!=db|true",
                "tier!=web|false",
                "zone!=a|true",
                "tier|true",
                "zone|false",
                "!zone|true",
                "!tier|false",
                "example.com/empty=|true",
                "tier=web, zone=a|false"
            })
    void selectsAsKubectlDoes(String selector, boolean selected) {
        var selection = new HostSelection(List.of(), selector);

        assertThat(selection.malformed()).isEmpty();
        assertThat(selection.includes(HOST, LABELS)).isEqualTo(selected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tier in (web)", "tier=web,", "=web", " ", "!tier=web"})
    void aMalformedSelectorSelectsNothing(String selector) {
        var selection = new HostSelection(List.of(), selector);

        assertThat(selection.malformed()).isPresent();
        assertThat(selection.includes(HOST, LABELS)).isFalse();
    }

    @Test
    void aHostMustMatchBothItsNameAndTheSelector() {
        assertThat(new HostSelection(List.of("10.0.0.4"), "tier").includes(HOST, LABELS))
                .isTrue();
        assertThat(new HostSelection(List.of("w-1"), "zone").includes(HOST, LABELS))
                .isFalse();
        assertThat(new HostSelection(List.of("w-10"), "tier").includes(HOST, LABELS))
                .isFalse();
    }
}
