package dev.kubeone.testing;

import java.util.List;

/** The tags of the tests that do not run on every change. A test has at most one; see docs/contributing/testing.md. */
public final class Tier {
    public static final String UPGRADES = "upgrades";
    public static final String RECOVERY = "recovery";
    public static final String ROTATION = "rotation";
    public static final String HOSTS = "hosts";
    public static final String LIFECYCLE = "lifecycle";
    public static final String RELEASE = "release";

    static final List<String> NIGHTLY = List.of(UPGRADES, RECOVERY, ROTATION, HOSTS, LIFECYCLE);

    private Tier() {}
}
