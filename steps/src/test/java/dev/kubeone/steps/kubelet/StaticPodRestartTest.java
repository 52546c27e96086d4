package dev.kubeone.steps.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that restart static pods must not depend on a kubelet that is in a back-off or ignores its manifests. */
class StaticPodRestartTest {
    /** A file in the working directory stands for a running component, and a wait that does not succeed at once times out. */
    private static final String HOST = """
            mkdir manifests
            manifests=$PWD/manifests
            touch etcd kube-apiserver kube-scheduler manifests/{etcd,kube-apiserver}.yaml
            wait_until() { "${@:3}"; }
            sleep() { :; }
            changed() { :; }
            all_run() { [[ -e $1 ]]; }
            has_exited() { [[ ! -e $1 ]]; }
            no_sandbox() { [[ ! -e etcd && ! -e kube-apiserver ]]; }
            stop_processes() { if [[ -e $1 ]]; then echo "kill $1"; rm "$1"; fi; }
            hand_over_leadership() { echo "hand over the leadership"; }
            unit_does() { echo "$*"; }
            """;

    @TempDir
    private Path root;

    @Test
    void theKubeletIsLeftAloneIfItStartsTheContainerAgain() {
        assertThat(run("all_run() { :; }; respawn kube-scheduler")).containsExactly("kill kube-scheduler");
    }

    @Test
    void aKubeletInItsBackOffIsRestarted() {
        assertThat(run("respawn kube-scheduler")).containsExactly("kill kube-scheduler", "restart kubelet");
    }

    @Test
    void theApiServerStopsBeforeItsEtcdMember() {
        var kubelet = """
                wait_until() {
                  for pod in etcd kube-apiserver; do
                    if [[ -e $pod && ! -e manifests/$pod.yaml ]]; then echo "the kubelet stops $pod"; rm $pod; fi
                  done
                  "${@:3}"
                }
                """;

        assertThat(run(kubelet + "stop_static_pods etcd kube-apiserver"))
                .containsExactly(
                        "hand over the leadership", "the kubelet stops kube-apiserver", "the kubelet stops etcd");
    }

    @Test
    void podsAreStoppedAlsoIfTheKubeletIgnoresTheRemovalOfTheirManifests() {
        assertThat(run("stop_static_pods etcd kube-apiserver"))
                .containsSubsequence("kill kube-apiserver", "kill etcd", "restart kubelet");
    }

    private List<String> run(String commands) {
        var functions = Script.file("operation/upgrade/replace-pods.sh").with("kubelet/respawn.sh");
        return new ScratchHost(root)
                .commands(functions.text() + "\ncd '" + root + "'\n" + HOST + commands)
                .lines()
                .toList();
    }
}
