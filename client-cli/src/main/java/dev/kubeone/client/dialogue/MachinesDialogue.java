package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.MachineRequests;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Table;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest.Change;
import java.util.List;
import java.util.function.BiFunction;

/** Lists machines and MachineDeployments, and modifies MachineDeployments. */
public final class MachinesDialogue {
    private static final List<String> NONE = List.of("The cluster has no MachineDeployments.");

    private final Screen screen;
    private final String cluster;

    private final BiFunction<KubeOneCluster, Server, KubeOneCluster> login;

    public MachinesDialogue(Screen screen, String cluster, BiFunction<KubeOneCluster, Server, KubeOneCluster> login) {
        this.login = login;
        this.screen = screen;
        this.cluster = cluster;
    }

    /** Lists the MachineDeployments. */
    public int deployments(Server server) {
        return deployments(new MachineRequests(server, login).ask(cluster, Change.NONE, "", 0));
    }

    /** Modifies a MachineDeployment and then lists all of them. */
    public int change(Server server, Change change, String name, int replicas) {
        var answer = new MachineRequests(server, login).ask(cluster, change, name, replicas);
        if (change == Change.SCALE) {
            screen.console()
                    .err()
                    .println(
                            "The next apply restores the replica count from the manifest. Update dynamicWorkers[].replicas too.");
        }
        return deployments(answer);
    }

    private int deployments(MachinesAnswer answer) {
        var table = new Table("NAME", "MACHINES", "KUBELET", "STATE");
        answer.machineDeployments()
                .forEach(each -> table.row(each.name(), String.valueOf(each.replicas()), each.kubelet(), state(each)));
        screen.answer(answer.machineDeployments(), answer.machineDeployments().isEmpty() ? NONE : table.lines());
        return 0;
    }

    private static String state(MachinesAnswer.Deployment deployment) {
        var rollout = deployment.unfinished().isEmpty() ? "rolled out" : deployment.unfinished();
        return deployment.paused() ? "paused; " + rollout : rollout;
    }

    /** Lists the machines. */
    public int machines(Server server) {
        var answer = new MachineRequests(server, login).ask(cluster, Change.NONE, "", 0);
        var table = new Table("NAME", "MACHINEDEPLOYMENT", "KUBELET", "NODE", "STATE");
        answer.machineDeployments()
                .forEach(deployment -> deployment
                        .machines()
                        .forEach(each ->
                                table.row(each.name(), deployment.name(), each.kubelet(), each.node(), each.state())));
        screen.answer(answer.machineDeployments(), answer.machineDeployments().isEmpty() ? NONE : table.lines());
        return 0;
    }
}
