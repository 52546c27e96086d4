package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Check;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Text;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.plan.Limit;
import java.util.List;
import java.util.regex.Pattern;

/** Fields of a fleet file. */
public final class FleetFields {
    private static final Pattern SPAN = Pattern.compile("(\\d{1,5})([smhd])");

    private static final Field<String> MANIFEST =
            text("manifest", TextCheck.ANY, "Path to the manifest.").must().like("prod.yaml");
    private static final Field<String> TERRAFORM = text("terraform", TextCheck.ANY, "As with --tfjson.");
    private static final Field<String> CREDENTIALS = text("credentials", TextCheck.ANY, "As with --credentials.");
    private static final Field<String> WORKER_KEY = text("workerKey", TextCheck.ANY, "As with --worker-key.");
    private static final Shape<Member> MEMBER = Kinds.shape(
            "cluster",
            v -> new Member(v.get(MANIFEST), v.get(TERRAFORM), v.get(CREDENTIALS), v.get(WORKER_KEY)),
            MANIFEST,
            TERRAFORM,
            CREDENTIALS,
            WORKER_KEY);

    private static final Field<String> WAVE_NAME =
            text("name", TextCheck.LABEL_NAME, "Name of the wave.").must().like("canary");
    private static final Field<Integer> CONCURRENCY = number(
                    "concurrency", NumberCheck.POSITIVE, "Clusters that are changed at a time.")
            .or(1);
    private static final Field<String> SOAK = Field.of(
                    "soak", new Text(new Soak()), "How long the clusters must stay healthy.")
            .or("0");
    private static final Field<String> BUDGET = Field.of(
                    "failureBudget", new Text(new Budget()), "Clusters that may fail.")
            .or("0");
    private static final Field<Boolean> APPROVAL =
            flag("approval", "Whether the wave waits for an approval of its own.");
    private static final Field<List<Member>> CLUSTERS =
            Field.of("clusters", new ListOf<>(MEMBER), "The clusters.").must().like("[{manifest: prod.yaml}]");
    private static final Shape<Wave<Member>> WAVE = Kinds.shape(
            "wave",
            v -> new Wave<>(
                    v.get(WAVE_NAME),
                    v.get(CONCURRENCY),
                    seconds(v.get(SOAK)),
                    v.get(BUDGET),
                    v.get(APPROVAL),
                    v.get(CLUSTERS)),
            WAVE_NAME,
            CONCURRENCY,
            SOAK,
            BUDGET,
            APPROVAL,
            CLUSTERS);

    private static final Field<String> KIND = Field.of(
                    "kind", new Choice(List.of("KubeOneFleet")), "Kind of the document.")
            .must()
            .like("KubeOneFleet");
    private static final Field<String> NAME =
            text("name", TextCheck.LABEL_NAME, "Name of the fleet.").must().like("shops");
    private static final Field<List<Wave<Member>>> WAVES = Field.of("waves", new ListOf<>(WAVE), "The waves, in order.")
            .must()
            .like("[{name: canary, clusters: [{manifest: dev.yaml}]}]");

    /** The whole file. */
    public static final Shape<Fleet> SHAPE = Kinds.shape(
            "fleet",
            v -> new Fleet(v.get(NAME), v.get(ClusterFields.SITE), v.get(WAVES)),
            ClusterFields.API_VERSION_FIELD,
            KIND,
            NAME,
            ClusterFields.SITE,
            WAVES);

    private FleetFields() {}

    /** @param site the site of the workers that coordinate its rollouts, or "" */
    public record Fleet(String name, String site, List<Wave<Member>> waves) {}

    /** The files of a cluster, relative to the fleet file. All but the manifest may be "". */
    public record Member(String manifest, String terraform, String credentials, String workerKey) {}

    private static long seconds(String spans) {
        return SPAN.matcher(spans)
                .results()
                .mapToLong(span -> Long.parseLong(span.group(1))
                        * switch (span.group(2)) {
                            case "d" -> 86_400;
                            case "h" -> 3600;
                            case "m" -> 60;
                            default -> 1;
                        })
                .sum();
    }

    private record Soak(String label, String expects, String hint) implements Check<String> {
        Soak() {
            this("duration", "a duration such as 30m, 12h or 7d", "");
        }

        @Override
        public boolean holds(String value) {
            return value.matches("0|(" + SPAN + "){1,4}");
        }
    }

    private record Budget(String label, String expects, String hint) implements Check<String> {
        Budget() {
            this("number or percentage", "a number of clusters, or a percentage such as 5%", "");
        }

        @Override
        public boolean holds(String value) {
            return Limit.wellFormed(value);
        }
    }
}
