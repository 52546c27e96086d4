package dev.kubeone.steps.updates;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Optional;

/** Whether a host needs a reboot, what else reboots it, and what a reboot would break. */
public final class UpdatesCheck extends HostCheck<UpdatesCheck.Facts> {
    public static final UpdatesCheck UPDATES = new UpdatesCheck();

    /**
     * @param rebootRequired the reasons
     * @param rebootedBy the programs that reboot the host when it needs that
     * @param swapAtBoot the swap devices in /etc/fstab, if the kubelet does not start with swap
     * @param hostsTemplate cloud-init's template of /etc/hosts, if it lacks the only entry that resolves the endpoint
     */
    public record Facts(
            List<String> rebootRequired,
            List<String> rebootedBy,
            List<String> swapAtBoot,
            Optional<String> hostsTemplate) {}

    private UpdatesCheck() {
        super("updates", "whether a reboot is required", Facts.class, 30);
    }

    /** Adds the function {@code reboot_reasons}. */
    public static Script withRebootReasons(Script script) {
        return script.knowing("observe").with("updates/reboot-required.sh");
    }

    @Override
    public Script collector() {
        return withRebootReasons(super.collector());
    }

    /** Returns empty if that is unknown. */
    public Optional<Boolean> rebootRequired(HostFacts host) {
        var known = host.reachable()
                && host.checks().stream().noneMatch(fact -> fact.key().equals(name() + "." + CheckFact.INCOMPLETE));
        return known ? Optional.of(!of(host).rebootRequired().isEmpty()) : Optional.empty();
    }
}
