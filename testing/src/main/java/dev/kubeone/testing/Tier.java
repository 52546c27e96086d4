package dev.kubeone.testing;

/** The tags of the tests that do not run on every change. A test has at most one; see docs/contributing/testing.md. */
public final class Tier {
    /** The nightly chains, each of which installs one cluster. */
    public static final String CHAIN = "chain";

    /** Nightly tests that install no cluster on lab hosts. */
    public static final String NIGHTLY = "nightly";

    public static final String RELEASE = "release";

    private Tier() {}
}
