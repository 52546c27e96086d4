package dev.kubeone.steps.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.secret.FreeValue.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsInValuesTest {
    private static String opened(String json, Place place) {
        return SecretsInValues.opened(json.replace('\'', '"'), place, Secrets.WITHOUT_KEY)
                .replace('"', '\'');
    }

    @Test
    void ordinaryValuesReachTheChartAsWritten() {
        assertThat(opened("{'tags':['env:prod','team:shop'],'url':'text:file:///var/lib/agent'}", Place.VALUE))
                .isEqualTo("{'tags':['env:prod','team:shop'],'url':'file:///var/lib/agent'}");
    }

    @Test
    void storedRequestsKeepTheirReferencesUnderAnyKey(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("ca"), "content\n");

        assertThat(opened("{'a':'file:" + file + "','b':'file://" + file + "'}", Place.VALUE))
                .isEqualTo("{'a':'content','b':'content'}");
    }

    @Test
    void aJsonFileWithoutReferencesIsNotRewritten(@TempDir Path folder) throws IOException {
        var json = "{ 'n': 1.10, 'url': 'file://" + Files.createFile(folder.resolve("a")) + "' }\n";

        assertThat(opened(json, Place.FILE)).isEqualTo(json);
    }
}
