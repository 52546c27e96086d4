package dev.kubeone.model.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KubeletFieldTest {
    @Test
    void everyComponentOfTheSettingsIsDeclared() {
        assertThat(Stream.of(KubeletConfig.class.getRecordComponents()).map(component -> component.getName()))
                .filteredOn(name -> !name.equals("extraConfig"))
                .containsExactlyElementsOf(
                        Stream.of(KubeletField.values()).map(Enum::name).toList());
    }
}
