package dev.kubeone.activities.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.FirstContact;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.NewHostKey;
import dev.kubeone.steps.Example;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HostKeyActivitiesTest {
    private static final List<HostConfig> HOSTS = Stream.of("192.0.2.11", "192.0.2.12")
            .map(address -> Example.manifest().leader().toBuilder()
                    .hostname("")
                    .publicAddress(address)
                    .bastion("192.0.2.1")
                    .bastionPort(22)
                    .build())
            .toList();

    private final List<String> recorded = new CopyOnWriteArrayList<>();
    private final FirstContact contact = new FirstContact() {
        @Override
        public Optional<String> newKey(HostAddress host) {
            return Optional.of("key of " + host.host()).filter(key -> !recorded.contains(key));
        }

        @Override
        public void trust(HostAddress host, String fingerprint) {
            recorded.add(fingerprint);
        }
    };

    @Test
    void reportsASharedBastionOnceAndThenTheHostsBehindIt() {
        var activities = new HostKeyActivitiesImpl(contact, false);

        var first = activities.hostKeys(new HostKeysRequest(HOSTS, List.of())).keys();
        var second = activities.hostKeys(new HostKeysRequest(HOSTS, first)).keys();

        assertThat(first).extracting(NewHostKey::host).containsExactly("192.0.2.1");
        assertThat(second).extracting(NewHostKey::host).containsExactly("192.0.2.11", "192.0.2.12");
        assertThat(recorded).containsExactly("key of 192.0.2.1");
    }

    @Test
    void recordsNothingIfNewKeysAreForbidden() {
        var activities = new HostKeyActivitiesImpl(contact, true);
        var answer = activities.hostKeys(new HostKeysRequest(HOSTS, List.of()));

        assertThat(answer.forbidden()).isTrue();
        assertThatThrownBy(() -> activities.hostKeys(new HostKeysRequest(HOSTS, answer.keys())))
                .hasMessageContaining("the worker forbids it");
        assertThat(recorded).isEmpty();
    }
}
