package dev.kubeone.client.command;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.dialogue.RunDocument;
import dev.kubeone.client.dialogue.UnsignedRequest;
import dev.kubeone.client.local.LocalStatus;
import dev.kubeone.client.run.BackupScheduleView;
import dev.kubeone.client.run.ScheduleView;
import dev.kubeone.client.text.ListedMember;
import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.loading.ListedAddon;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.rehearsal.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Scripts depend on commands, flags, exit codes, JSON fields and metrics, so none may disappear. Updating the golden file
 * only ever adds lines.
 */
final class InterfaceInventoryTest {
    private static final Path INVENTORY = Path.of("src/test/resources/interfaces.txt");
    private static final Path METRICS = Path.of("../worker/src/main/java/dev/kubeone/worker/metrics");
    private static final Pattern METRIC = Pattern.compile("\"(kubeone[._][a-z._]+)\"");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The records that commands print with -o json. */
    private static final Map<String, Class<?>> DOCUMENTS = Map.ofEntries(
            entry("addon", ListedAddon.class),
            entry("answer", Answer.class),
            entry("backup", Backup.class),
            entry("backup-schedule", BackupScheduleView.class),
            entry("certificates", CertificateList.class),
            entry("cluster", ListCommand.ListedCluster.class),
            entry("diff", ConfigDiffCommand.DifferencesDocument.class),
            entry("etcd-defragment", Defragmented.class),
            entry("etcd-disarm", Disarmed.class),
            entry("etcd-member", ListedMember.class),
            entry("etcd-status", EtcdStatus.class),
            entry("health", ClusterHealth.class),
            entry("history", HistoryCommand.HistoryDocument.class),
            entry("image", ClusterImage.class),
            entry("local", LocalStatus.class),
            entry("machine-deployment", MachinesAnswer.Deployment.class),
            entry("mirrored-image", MirrorImagesCommand.Mirrored.class),
            entry("plan", Plan.class),
            entry("rehearsal", Rehearsal.class),
            entry("run", RunDocument.class),
            entry("schedule", ScheduleView.class),
            entry("unsigned", UnsignedRequest.class),
            entry("validation", ValidateCommand.ValidationDocument.class));

    private final Set<String> current = new TreeSet<>();

    @Test
    void nothingHasDisappearedAndEverythingIsRecorded() throws IOException {
        collect();
        var recorded = new TreeSet<>(Files.readAllLines(INVENTORY));
        if (Boolean.getBoolean("golden.update")) {
            recorded.addAll(current);
            Files.write(INVENTORY, recorded);
        }

        assertThat(without(recorded, current))
                .as("released interfaces that have disappeared; add new ones instead of renaming")
                .isEmpty();
        assertThat(without(current, recorded))
                .as("new interfaces; record them with -Dgolden.update=true")
                .isEmpty();
    }

    private static List<String> without(Set<String> all, Set<String> others) {
        return all.stream().filter(line -> !others.contains(line)).toList();
    }

    private void collect() throws IOException {
        for (var dialect : Dialect.values()) {
            command(dialect.executable(), Program.line(dialect, ConsoleContext.ofProcess(), (flags, purpose) -> {
                throw new AssertionError("parsing must not contact a server");
            }));
        }
        for (var kind : FailureKind.values()) {
            current.add("exit " + kind + " " + kind.exitCode());
        }
        DOCUMENTS.forEach((name, type) -> fields("json " + name + " ", JSON.constructType(type), Set.of()));
        try (var sources = Files.list(METRICS)) {
            for (var source : sources.toList()) {
                METRIC.matcher(Files.readString(source))
                        .results()
                        .forEach(name -> current.add("metric " + name.group(1)));
            }
        }
    }

    /** Inherited flags are listed only for the command that declares them. */
    private void command(String path, CommandLine command) {
        current.add("command " + path);
        for (var option : command.getCommandSpec().options()) {
            if (!option.inherited()) {
                List.of(option.names()).forEach(name -> current.add("flag " + path + " " + name));
            }
        }
        command.getSubcommands().forEach((name, subcommand) -> command(path + " " + name, subcommand));
    }

    private void fields(String path, JavaType type, Set<JavaType> enclosing) {
        if (type.isContainerType()) {
            fields(path + "[]", type.getContentType(), enclosing);
        } else if (type.isEnumType()) {
            for (var value : type.getRawClass().getEnumConstants()) {
                current.add(path + "=" + JSON.valueToTree(value).asText());
            }
        } else if (type.isRecordType() && !enclosing.contains(type)) {
            var inner = new HashSet<>(enclosing);
            inner.add(type);
            for (var property : JSON.getSerializationConfig().introspect(type).findProperties()) {
                current.add(path + "." + property.getName());
                fields(path + "." + property.getName(), property.getPrimaryType(), inner);
            }
        }
    }
}
