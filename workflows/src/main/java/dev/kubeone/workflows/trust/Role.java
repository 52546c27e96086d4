package dev.kubeone.workflows.trust;

import java.util.Locale;

/** What somebody may ask for. Each is a namespace of signatures of its own: none includes another. */
public enum Role {
    /** Plans, rehearsals, the worker's public key: nothing is changed. */
    VIEW,
    /** Runs that wait for approval, scheduled observation, and every decision on a run but those below. */
    OPERATE,
    /** Approval of plans: of one that is shown, or in advance ({@code --auto-approve}, fixes of a schedule). */
    APPROVE,
    /** The admin kubeconfig, resets, steps forced past their guards, and signing an open run. */
    ADMIN;

    /** The namespace that signatures of this role are made for: {@code kubeone:operate}. */
    public String namespace() {
        return "kubeone:" + name().toLowerCase(Locale.ROOT);
    }
}
