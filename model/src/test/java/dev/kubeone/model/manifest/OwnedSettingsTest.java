package dev.kubeone.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnedSettingsTest {
    @ParameterizedTest
    @CsvSource({"00-kubeone-limits,true", "10-kubeone,true", "kubeone-limits,false", "00-kubeone,false"})
    void onlyTheDropInsThatRunsWriteAreReserved(String name, boolean reserved) {
        assertThat(OwnedSettings.file("/etc/systemd/system/containerd.service.d/" + name + ".conf"))
                .isEqualTo(reserved);
    }
}
