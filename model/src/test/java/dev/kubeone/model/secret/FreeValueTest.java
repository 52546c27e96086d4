package dev.kubeone.model.secret;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.secret.FreeValue.Kind;
import dev.kubeone.model.secret.FreeValue.Place;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreeValueTest {
    @ParameterizedTest
    @CsvSource({
        "VALUE, password, env:db_password, REFERENCE, env:db_password",
        "VALUE, apiToken, file:///etc/token, REFERENCE, file:///etc/token",
        "VALUE, overwriteCloudConfig, file:/etc/init, REFERENCE, file:/etc/init",
        "VALUE, host, env:DB_HOST, REFERENCE, env:DB_HOST",
        "VALUE, tags, env:prod, EITHER, env:prod",
        "VALUE, tags, env:eu-west, TEXT, env:eu-west",
        "VALUE, tags, text:env:PROD, TEXT, env:PROD",
        "VALUE, tags, text:text:env:PROD, TEXT, text:env:PROD",
        "VALUE, tags, text:ref:env:a, TEXT, ref:env:a",
        "VALUE, format, text:plain, TEXT, text:plain",
        "VALUE, branch, ref:main, TEXT, ref:main",
        "VALUE, proxy, ref:env:http_proxy, REFERENCE, env:http_proxy",
        "VALUE, proxy, ref:env:two words, REFERENCE, env:two words",
        "PARAMETER, zone, env:zone, REFERENCE, env:zone",
        "PARAMETER, target, file:/srv/backup, EITHER, file:/srv/backup",
        "PARAMETER, resticPassword, file:/etc/restic, REFERENCE, file:/etc/restic",
        "SECRET, username, env:user, REFERENCE, env:user",
        "FILE, url, file:///etc/hosts, TEXT, file:///etc/hosts",
        "FILE, state, sealed:true, TEXT, sealed:true"
    })
    void theKeyAndFormDecideWhatIsAReference(Place place, String key, String written, Kind kind, String text) {
        var value = FreeValue.of(place, key, written);

        assertThat(value).isEqualTo(new FreeValue(kind, text));
        assertThat(FreeValue.of(Place.VALUE, "other", value.explicit())).isEqualTo(value);
    }
}
