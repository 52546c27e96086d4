package dev.kubeone.model.plan;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The kinds of run, with everything that the client and the workflows need to know about them. No property has a default,
 * and code asks for a property instead of comparing with a constant. Guards, phases and completion rule are in the
 * operation's package in the module {@code steps}.
 */
public enum RunKind {
    INSTALL(
            new Names("install", "Install %s %s", "Plan %s %s"),
            Effect.APPLIES_MANIFEST,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.OBJECTS,
            Facts.CONNECTIONS,
            Facts.FORMER_HOSTS),
    UPGRADE(
            new Names("upgrade", "Upgrade %s to %s", "Plan to upgrade %s to %s"),
            Effect.APPLIES_MANIFEST,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.OBJECTS,
            Facts.PROBE_PODS,
            Facts.SAFETY,
            Facts.UPDATES_IF_REQUESTED,
            Facts.FORMER_HOSTS),
    RECONCILE(
            new Names("reconcile", "Reconcile %s %s", "Check %s %s for drift"),
            Effect.REPAIRS_DRIFT,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.OBJECTS,
            Facts.PROBE_PODS,
            Facts.FORMER_HOSTS),
    RESET(
            new Names("reset", "Reset %s %s", "Plan to reset %s %s"),
            Effect.REMOVES_CLUSTER,
            Role.ADMIN,
            Confirmation.CLUSTER_NAME,
            Unreachable.TOLERATED),
    /** Runs an install, upgrade or reconcile as needed. The resulting plan has one of those kinds. */
    APPLY(
            new Names("apply", "Apply the manifest of %s %s", "Plan changes to %s %s"),
            Effect.APPLIES_MANIFEST,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.OBJECTS,
            Facts.PROBE_PODS,
            Facts.SAFETY,
            Facts.BRIEF_FIRST,
            Facts.CONNECTIONS,
            Facts.LEAVING_HOSTS,
            Facts.FORMER_HOSTS),
    ADOPT(
            new Names("adopt", "Adopt %s %s", "Plan to adopt %s %s"),
            Effect.ONE_OFF,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.SAFETY),
    RESTORE(
            new Names("restore", "Restore %s %s", "Plan to restore %s %s"),
            Effect.ONE_OFF,
            Role.ADMIN,
            Confirmation.CLUSTER_NAME,
            Unreachable.AWAITED,
            Facts.CONNECTIONS,
            Facts.BACKUP,
            Facts.FORMER_HOSTS),
    RECOVER(
            new Names("recover", "Recover etcd of %s %s", "Plan to recover etcd of %s %s"),
            Effect.ONE_OFF,
            Role.ADMIN,
            Confirmation.CLUSTER_NAME,
            Unreachable.AWAITED,
            Facts.ETCD_DATA),
    RENEW(
            new Names("renew", "Renew the certificates of %s %s", "Plan to renew the certificates of %s %s"),
            Effect.ONE_OFF,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED),
    ROTATE(
            new Names("rotate", "Rotate a credential of %s %s", "Plan to rotate a credential of %s %s"),
            Effect.ONE_OFF,
            Role.ADMIN,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.SAFETY,
            Facts.CREDENTIAL_USERS),
    PATCH(
            new Names("patch", "Patch %s %s", "Plan to patch %s %s"),
            Effect.MAINTAINS_HOSTS,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.SAFETY,
            Facts.UPDATES),
    REBOOT(
            new Names("reboot", "Reboot %s %s", "Plan to reboot %s %s"),
            Effect.MAINTAINS_HOSTS,
            Role.OPERATOR,
            Confirmation.YES,
            Unreachable.AWAITED,
            Facts.SAFETY);

    /** The components of an options record are JSON fields of the request; see {@code RunOptions}. */
    public record UpgradeOptions(List<ApproveEach> approveEach) {}

    public record ReconcileOptions(Set<DriftKind> fix) {}

    /**
     * @param removeBinaries whether packages, binaries and repositories are removed too
     * @param keepMachines whether the machines of MachineDeployments stay at their provider
     * @param removeVolumes whether dynamically provisioned volumes that are not retained are deleted first
     * @param removeLbServices whether Services of type LoadBalancer are deleted first
     */
    public record ResetOptions(
            boolean removeBinaries, boolean keepMachines, boolean removeVolumes, boolean removeLbServices) {}

    /**
     * @param backup the name of a backup in the store, or "latest"
     * @param requestedAtMs identifies the request, and keeps the plan the same while it awaits approval
     */
    public record RestoreOptions(String backup, long requestedAtMs) {}

    /**
     * @param from the control plane to recover from, or "" for the one with the newest data
     * @param requestedAtMs identifies the request
     */
    public record RecoverOptions(String from, long requestedAtMs) {}

    /** @param requestedAtMs identifies the request */
    public record RenewOptions(long requestedAtMs) {}

    /**
     * @param force whether to continue although pods, nodes or Secrets depend on the old credential
     * @param restartWorkloads whether workloads in all namespaces are restarted, so that they trust the new CA
     * @param requestedAtMs identifies the request
     */
    public record RotateOptions(
            Credential credential, RotationGoal goal, boolean force, boolean restartWorkloads, long requestedAtMs) {
        public RotateOptions {
            goal = goal == null ? RotationGoal.NEXT : goal;
        }
    }

    /**
     * @param patch whether an upgrade or a schedule also patches the hosts
     * @param requestedAtMs identifies the request
     */
    public record PatchOptions(boolean patch, boolean securityOnly, long requestedAtMs) {}

    /** @param requestedAtMs identifies the request */
    public record RebootOptions(boolean ifRequired, long requestedAtMs) {}

    /** @param adoptKubeOne whether a cluster that KubeOne created is adopted in the first stages of the plan */
    public record ApplyOptions(Set<DriftKind> fix, boolean removeHosts, boolean adoptKubeOne) {}

    /**
     * @param verb one lowercase word; also determines the workflow type
     * @param title of a run in the Web UI, a format for the cluster's name and version
     * @param planTitle the same for a run that only plans
     */
    public record Names(String verb, String title, String planTitle) {}

    /** What a successful run has done to the cluster. */
    public enum Effect {
        /** The cluster matches the manifest, which also replaces that of the cluster's schedule. */
        APPLIES_MANIFEST,
        /** Selected drift is repaired, and the rest is reported and recorded. */
        REPAIRS_DRIFT,
        /** The cluster no longer exists. Such a run may cancel another run to get the lock. */
        REMOVES_CLUSTER,
        /** An action that does not depend on differences from the manifest, such as a restore. */
        ONE_OFF,
        /** Like {@link #ONE_OFF}, but it changes nothing that a manifest describes, so a schedule stays valid. */
        MAINTAINS_HOSTS
    }

    /** Who may start the run, if the worker requires signed requests. */
    public enum Role {
        OPERATOR,
        ADMIN
    }

    /** What the user types to approve the plan. */
    public enum Confirmation {
        YES,
        CLUSTER_NAME
    }

    /** What the final observation does about a host that the run changed and that no longer responds. */
    public enum Unreachable {
        AWAITED,
        TOLERATED
    }

    /** What is observed in addition to the hosts and the nodes. */
    public enum Facts {
        /** Differences of components, addons and MachineDeployments from the manifest. */
        OBJECTS,
        /** With {@link #OBJECTS}: whether a new pod works on each node. */
        PROBE_PODS,
        /** The state of etcd, read over SSH even if the API is down; disruption budgets, webhooks and deprecated APIs. */
        SAFETY,
        /** {@link #PROBE_PODS} and {@link #SAFETY} are omitted if the plan without them has no step, blocker or finding. */
        BRIEF_FIRST,
        /** Whether hosts that are not nodes yet can connect to the others. */
        CONNECTIONS,
        /** Hosts of nodes that are not in the manifest, if the request removes them. */
        LEAVING_HOSTS,
        /** The requested backup, read completely, and what was written since. */
        BACKUP,
        /** How recent each etcd member's data is, read from its files if it is stopped. */
        ETCD_DATA,
        /** What depends on the credential that the next phase of a rotation stops using. */
        CREDENTIAL_USERS,
        /** The package updates that are available on each selected host. */
        UPDATES,
        /** {@link #UPDATES}, if the request has {@link PatchOptions#patch}. */
        UPDATES_IF_REQUESTED,
        /** The control planes of earlier runs, if none of the manifest's belongs to a cluster. */
        FORMER_HOSTS
    }

    @SuppressWarnings("ImmutableEnumChecker") // a record of strings
    private final Names names;

    private final Effect effect;
    private final Role role;
    private final Confirmation confirmation;
    private final Unreachable unreachable;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Facts> facts;

    RunKind(Names names, Effect effect, Role role, Confirmation confirmation, Unreachable unreachable, Facts... facts) {
        this.names = names;
        this.effect = effect;
        this.role = role;
        this.confirmation = confirmation;
        this.unreachable = unreachable;
        this.facts = List.of(facts);
    }

    public Names names() {
        return names;
    }

    public String verb() {
        return names.verb();
    }

    /** The first part of the name of its workflow type: "Install". */
    public String typePrefix() {
        return verb().substring(0, 1).toUpperCase(Locale.ROOT) + verb().substring(1);
    }

    public boolean appliesManifest() {
        return effect == Effect.APPLIES_MANIFEST;
    }

    public boolean repairsDrift() {
        return effect == Effect.REPAIRS_DRIFT;
    }

    public boolean removesCluster() {
        return effect == Effect.REMOVES_CLUSTER;
    }

    public boolean isOneOff() {
        return effect == Effect.ONE_OFF || maintainsHosts();
    }

    public boolean maintainsHosts() {
        return effect == Effect.MAINTAINS_HOSTS;
    }

    /** Whether it is the remedy for lost etcd data or a lost quorum. */
    public boolean rescuesEtcd() {
        return needs(Facts.BACKUP) || needs(Facts.ETCD_DATA);
    }

    public boolean adopts() {
        return this == ADOPT;
    }

    public boolean needsAdmin() {
        return role == Role.ADMIN;
    }

    public boolean confirmedByName() {
        return confirmation == Confirmation.CLUSTER_NAME;
    }

    public boolean toleratesUnreachableHosts() {
        return unreachable == Unreachable.TOLERATED;
    }

    public boolean needs(Facts wanted) {
        return facts.contains(wanted);
    }
}
