package dev.kubeone.manifests.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Addons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only credentials that templates reference leave the operator's machine. */
class TemplateSecretsTest {
    private static final String PARAMETERS = "restic:\n  password: p\n";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeTemplates() throws IOException {
        Files.createDirectories(folder.resolve("restic"));
        Files.writeString(folder.resolve("restic/a.yaml"), "key: {{ .Credentials.AWS_ACCESS_KEY_ID }}\n");
        Files.writeString(folder.resolve("restic/notes.md"), "HCLOUD_TOKEN\n");
    }

    private Map<String, String> of(Map<String, String> file, Addons.Addon... addons) {
        var caller = new Caller(Map.of("AWS_ACCESS_KEY_ID", "of the environment", "HCLOUD_TOKEN", "nobody's"), folder);
        return TemplateSecrets.of(
                new Addons(true, Map.of(), folder.toString(), List.of(addons), List.of()), file, caller);
    }

    @Test
    void sendsVariablesThatATemplateReads() throws IOException {
        Files.writeString(
                folder.resolve("restic/a.yaml"),
                "a: {{ env \"AWS_ACCESS_KEY_ID\" }}{{ \"UNSET\" | env }} env \"HCLOUD_TOKEN\"");

        assertThat(of(Map.of()).keySet())
                .filteredOn(path -> path.startsWith("template/Environment/"))
                .containsExactly("template/Environment/AWS_ACCESS_KEY_ID");
    }

    @Test
    void sendsCredentialsThatATemplateUses() {
        assertThat(of(Map.of()))
                .containsExactly(Map.entry("template/Credentials/AWS_ACCESS_KEY_ID", "of the environment"));
        assertThat(of(Map.of("AWS_ACCESS_KEY_ID", "of the file"))).containsValue("of the file");
    }

    @Test
    void sendsCredentialsThatANamedComponentUses() throws IOException {
        Files.delete(folder.resolve("restic/a.yaml"));

        assertThat(of(Map.of())).isEmpty();
        assertThat(of(Map.of(), new Addons.Addon("backups-restic", Map.of(), false, false, List.of())))
                .containsOnlyKeys("template/Credentials/AWS_ACCESS_KEY_ID");
    }

    @Test
    void sendsAddonSecretsByName() {
        assertThat(of(Map.of("customSecrets", "key: c", "addonParams", PARAMETERS)))
                .containsEntry("template/CustomCredentials/key", "c")
                .containsEntry("template/Params/restic/password", "p");
    }

    @Test
    void reportsErrorsWithoutValues() {
        for (var name : List.of("customSecrets", "addonParams")) {
            assertThatThrownBy(() -> of(Map.of(name, "mark3r")))
                    .isInstanceOf(OperatorException.class)
                    .hasMessageContaining(name + " is not a YAML map")
                    .hasMessageNotContaining("mark3r");
        }
        var addon = new Addons.Addon("restic", Map.of("password", "q"), false, false, List.of());
        assertThatThrownBy(() -> of(Map.of("addonParams", PARAMETERS), addon))
                .hasMessageContaining("parameter password of addon restic is also set in the manifest");
    }
}
