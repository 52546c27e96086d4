package dev.kubeone.steps.watchdog;

import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.scripts.Uses;

/** The API watchdog on a control plane. */
@Uses("watchdog/unit.sh")
public final class WatchdogCheck extends HostCheck<WatchdogCheck.Facts> {
    public static final WatchdogCheck WATCHDOG = new WatchdogCheck();

    /** @param stopped whether the unit is installed, but not running or not enabled */
    public record Facts(boolean stopped) {}

    private WatchdogCheck() {
        super("watchdog", "the API watchdog", Facts.class, 30);
    }
}
