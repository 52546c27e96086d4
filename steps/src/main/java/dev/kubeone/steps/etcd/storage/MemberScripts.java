package dev.kubeone.steps.etcd.storage;

import dev.kubeone.steps.scripts.Script;

/** The shell functions of the steps that restart an etcd member. */
public final class MemberScripts {
    private MemberScripts() {}

    /** Adds {@code member.sh} and what it needs. */
    public static Script checking(Script script) {
        return script.with("access/api-server-files.sh", "etcd/etcd.sh", "etcd/leadership.sh", "packages/pull.sh")
                .with("kubelet/static-pods.sh", "controlplane/out-of-service.sh", "files/undo.sh")
                .with("controlplane/heartbeats.sh", "controlplane/pause.sh")
                .with("etcd/storage/directory.sh", "etcd/storage/member.sh");
    }

    /** Adds {@code replace-member.sh} and what it needs. */
    public static Script replacing(Script script) {
        return checking(script).with("kubelet/record.sh", "etcd/storage/replace-member.sh");
    }
}
