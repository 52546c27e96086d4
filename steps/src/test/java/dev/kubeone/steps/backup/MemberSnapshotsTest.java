package dev.kubeone.steps.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostConfigBuilder;
import dev.kubeone.model.manifest.KubeletConfig;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberSnapshotsTest {

    private static final Map<String, Long> REVISIONS = Map.of("wiped", 9L, "behind", 500L, "newest", 501L);

    private final List<String> removed = new ArrayList<>();
    private final MemberSnapshots members = new MemberSnapshots(this::session, line -> {});

    @Test
    void usesTheMemberWithTheHighestRevisionAndRemovesItsFile() {
        String used = members.use(
                hosts("wiped", "stopped", "behind", "newest"),
                file -> file.host().hostname());

        assertThat(used).isEqualTo("newest");
        assertThat(removed).containsExactly("newest");
    }

    @Test
    void triesEveryMemberAndReportsEachCause() {
        assertThatThrownBy(() -> members.use(hosts("stopped", "behind", "newest"), file -> {
                    throw FailureKind.ETCD.error("read", "", "no CA", "");
                }))
                .hasMessageContaining("newest (no CA), behind (no CA), stopped (etcd does not respond)");
        assertThat(removed).containsExactly("newest", "behind");
    }

    private HostSession session(HostConfig host) {
        return (HostSession) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HostSession.class},
                (proxy, method, arguments) -> result(host.hostname(), (Command) arguments[0]));
    }

    private CommandResult result(String host, Command command) {
        var revision = REVISIONS.get(host);
        if (revision == null) {
            return new CommandResult(1, "", "kubeone: failed etcd does not respond\n");
        }
        if (command.name().equals("remove-snapshot")) {
            removed.add(host);
        }
        var snapshot = "bytes=1\nstatus={\"revision\":" + revision + ",\"totalKey\":5}\n";
        return new CommandResult(0, command.name().equals("member-revision") ? revision + "\n" : snapshot, "");
    }

    private static List<HostConfig> hosts(String... names) {
        return Stream.of(names)
                .map(name -> HostConfigBuilder.builder()
                        .ipv6Addresses(List.of())
                        .taints(List.of())
                        .labels(Map.of())
                        .annotations(Map.of())
                        .kubelet(Defaults.of(KubeletConfig.class))
                        .sudoPassword("")
                        .hostname(name)
                        .build())
                .toList();
    }
}
