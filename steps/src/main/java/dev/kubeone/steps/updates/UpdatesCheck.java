package dev.kubeone.steps.updates;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Optional;

/** Whether a host needs a reboot, and what else reboots it. */
public final class UpdatesCheck extends HostCheck<UpdatesCheck.Facts> {
    public static final UpdatesCheck UPDATES = new UpdatesCheck();

    /**
     * @param rebootRequired the reasons
     * @param rebootedBy the programs that reboot the host when it needs that
     */
    public record Facts(List<String> rebootRequired, List<String> rebootedBy) {}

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
