package dev.kubeone.steps.upkeep;

import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.scripts.Uses;

/** The upkeep timer on a control plane. */
@Uses("upkeep/timer.sh")
public final class UpkeepCheck extends HostCheck<UpkeepCheck.Facts> {
    public static final UpkeepCheck UPKEEP = new UpkeepCheck();

    /** @param stopped whether the timer is installed, but not active or not enabled */
    public record Facts(boolean stopped) {}

    private UpkeepCheck() {
        super("upkeep", "the upkeep timer", Facts.class, 30);
    }
}
