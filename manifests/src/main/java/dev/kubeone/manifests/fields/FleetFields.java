package dev.kubeone.manifests.fields;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Shapes;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.DurationText;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;

/** The blocks of a fleet file. */
public final class FleetFields {
    public static final Shape<Fleet> SHAPE = new Shapes((block, given) -> block).of(Fleet.class);

    private FleetFields() {}

    /** @param site the site of the workers that coordinate its rollouts, or "" */
    @Block("fleet")
    public record Fleet(
            @Field(oneOf = KubeOneCluster.API_VERSION, required = true, like = KubeOneCluster.API_VERSION)
            String apiVersion,

            @Field(oneOf = "KubeOneFleet", required = true, like = "KubeOneFleet")
            String kind,

            @Field(is = TextCheck.LABEL_NAME, required = true, like = "shops")
            String name,

            @Field(is = TextCheck.LABEL_NAME) String site,

            @Field(required = true, like = "[{name: canary, clusters: [{manifest: dev.yaml}]}]") @JsonProperty("waves")
            List<WrittenWave> written) {
        public List<Wave<Member>> waves() {
            return written.stream().map(WrittenWave::wave).toList();
        }
    }

    @Block("wave")
    public record WrittenWave(
            @Field(is = TextCheck.LABEL_NAME, required = true, like = "canary")
            String name,

            @Field(or = "1") int concurrency,
            @Field(is = TextCheck.SPAN, or = "0") String soak,

            @Field(is = TextCheck.CLUSTERS_OR_NONE, or = "0")
            String failureBudget,

            boolean approval,

            @Field(required = true, like = "[{manifest: prod.yaml}]")
            List<Member> clusters) {
        Wave<Member> wave() {
            return new Wave<>(name, concurrency, DurationText.of(soak).toSeconds(), failureBudget, approval, clusters);
        }
    }

    /** The files of a cluster, relative to the fleet file. All but the manifest may be "". */
    @Block("cluster")
    public record Member(
            @Field(required = true, like = "prod.yaml") String manifest,
            String terraform,
            String credentials,
            String workerKey) {}
}
