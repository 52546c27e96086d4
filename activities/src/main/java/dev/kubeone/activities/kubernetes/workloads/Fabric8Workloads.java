package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.pods.PodDryRun;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.steps.kubernetes.pods.Readiness;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.kubernetes.pods.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Implements {@link Workloads} with the Fabric8 client. */
public record Fabric8Workloads(ApiCalls api) implements Workloads {
    private static final String SYSTEM = "kube-system";
    private static final String FLANNEL = "kube-flannel";

    @Override
    public List<Workload> all() {
        return api.call("list workloads", client -> new WorkloadReading(client).workloads());
    }

    @Override
    public Outage outage(Workload workload) {
        return api.call("check " + workload.key(), client -> new WorkloadReading(client).outage(workload.key()));
    }

    @Override
    public List<Workload> ofSystem() {
        return api.call(
                "list system workloads",
                client -> Stream.of(SYSTEM, FLANNEL)
                        .flatMap(new WorkloadReading(client)::workloads)
                        .toList());
    }

    @Override
    public List<String> unreadySystemPods() {
        return api.call(
                "list system pods",
                client -> Stream.of(SYSTEM, FLANNEL)
                        .flatMap(new ReadinessReading(client)::unreadyPods)
                        .toList());
    }

    @Override
    public List<String> unavailableApis() {
        return api.call("list APIServices", client -> new StuckObjects(client).apisThatMayReturn());
    }

    @Override
    public Optional<String> whyNotAvailable(String namespace, String workload) {
        return api.call(
                "check " + workload, client -> new WorkloadReading(client).whyNotAvailable(namespace, workload));
    }

    @Override
    public Readiness readiness(String namespace, String workload) {
        return api.call("check " + workload, client -> new ReadinessReading(client).of(namespace, workload));
    }

    @Override
    public List<Symptom> symptoms(List<String> nodes) {
        return api.call(
                "check the workloads in " + SYSTEM,
                client -> ParallelQueries.map(
                                List.<Supplier<List<Symptom>>>of(
                                        new ControlPlaneSymptoms(client)::all,
                                        () -> new WorkloadReading(client).symptoms(SYSTEM),
                                        () -> new WorkloadReading(client).symptoms(FLANNEL),
                                        new WebhookReading(client)::symptoms,
                                        new StuckObjects(client)::all,
                                        () -> new KubeletConnectivity(client).missing(nodes)),
                                Supplier::get)
                        .stream()
                        .flatMap(List::stream)
                        .toList());
    }

    @Override
    public void restart(String namespace, String workload) {
        var name = workload.substring(workload.indexOf('/') + 1);
        api.run("restart " + workload, client -> {
            var deployment = client.apps().deployments().inNamespace(namespace).withName(name);
            if (deployment.get() != null) {
                deployment.rolling().restart();
            }
        });
    }

    @Override
    public String whyNoControlPlanePods() {
        return api.call("dry-run a control plane pod", client -> new PodDryRun(client).refusal());
    }

    @Override
    public List<String> webhooksWithoutServer() {
        return api.call("list admission webhooks", client -> new WebhookReading(client).withoutServer());
    }

    @Override
    public List<String> webhooksOnOneNode() {
        return api.call("list admission webhooks", client -> new WebhookReading(client).onOneNode());
    }

    @Override
    public List<String> imagesOfKubeOne() {
        return api.call("list the workloads of KubeOne", client -> {
            var apps = client.apps();
            var label = ApplySet.KUBEONE_LABEL;
            return Stream.of(
                            Pages.of(apps.deployments().inAnyNamespace().withLabel(label))
                                    .map(each -> each.getSpec().getTemplate()),
                            Pages.of(apps.daemonSets().inAnyNamespace().withLabel(label))
                                    .map(each -> each.getSpec().getTemplate()),
                            Pages.of(apps.statefulSets().inAnyNamespace().withLabel(label))
                                    .map(each -> each.getSpec().getTemplate()))
                    .flatMap(templates -> templates)
                    .flatMap(template -> template.getSpec().getContainers().stream())
                    .map(container -> container.getImage())
                    .distinct()
                    .sorted()
                    .toList();
        });
    }

    @Override
    public void watch(Workload workload, Duration limit) {
        api.run("watch " + workload.key(), client -> new WorkloadReading(client).watch(workload.key(), limit));
    }
}
