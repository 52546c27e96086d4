package dev.kubeone.workflows.trust;

import java.util.Locale;

/** The roles that authorize requests. Each has a separate signature namespace, and no role includes another. */
public enum Role {
    /** Read-only requests: plans, health, rehearsals and the worker's public key. */
    VIEW,
    /** Runs that wait for approval, scheduled observation, and all decisions not listed below. */
    OPERATE,
    /** Approval of plans, either interactively or in advance ({@code --auto-approve}, scheduled fixes). */
    APPROVE,
    /** Kubeconfigs, the CA keys, resets, steps forced past their guards, and signing an open run. */
    ADMIN;

    /** Returns the signature namespace of this role, such as {@code kubeone:operate}. */
    public String namespace() {
        return "kubeone:" + name().toLowerCase(Locale.ROOT);
    }
}
