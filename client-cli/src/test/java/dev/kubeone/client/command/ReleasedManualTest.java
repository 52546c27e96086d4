package dev.kubeone.client.command;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.follow.RunDocument;
import dev.kubeone.client.follow.UnsignedRequest;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A script that follows the manual of the previous release must keep working. The manual promises all JSON fields and metrics,
 * so updating their file only ever adds lines.
 */
final class ReleasedManualTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final Path INVENTORY = RELEASED.resolve("documents.txt");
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
    void noJsonFieldOrMetricHasDisappeared() throws IOException {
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

        DOCUMENTS.forEach((name, type) -> fields("json " + name + " ", JSON.constructType(type), Set.of()));
        try (var sources = Files.list(METRICS)) {
            for (var source : sources.toList()) {
                METRIC.matcher(Files.readString(source))
                        .results()
                        .forEach(name -> current.add("metric " + name.group(1)));
            }
        }
    }

    @Test
    void everyCommandAndFlagOfTheReferenceIsAccepted() throws IOException {
        var root = Program.line(ConsoleContext.ofProcess(), (flags, purpose) -> {
            throw new AssertionError("parsing must not contact a server");
        });
        var command = root;
        var flags = 0;
        for (var line : Files.readAllLines(RELEASED.resolve("commands.txt"))) {
            if (line.startsWith("###")) {
                command = root;
                for (var word : line.replaceFirst("#+ ", "").split(" ")) {
                    assertThat(command.getSubcommands()).as(line).containsKey(word);
                    command = command.getSubcommands().get(word);
                }
            } else if (line.startsWith("| `-")) {
                for (var flag : line.split("`")[1].replace("[no-]", "").split(",? ")) {
                    if (flag.startsWith("-")) {
                        assertThat(command.getCommandSpec().optionsMap())
                                .as(command.getCommandName())
                                .containsKey(flag);
                        flags++;
                    }
                }
            }
        }
        assertThat(flags).isGreaterThan(500);
    }

    @Test
    void everyExitCodeOfTheReferenceIsStillUsed() throws IOException {
        var released = Files.readAllLines(RELEASED.resolve("cli.txt")).stream()
                .filter(line -> line.matches("\\| (1\\d|2\\d) \\|.*"))
                .map(line -> Integer.valueOf(line.substring(2, 4)))
                .toList();
        assertThat(Stream.of(FailureKind.values()).map(FailureKind::exitCode)).containsAll(released);
        assertThat(released).hasSizeGreaterThan(10);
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
