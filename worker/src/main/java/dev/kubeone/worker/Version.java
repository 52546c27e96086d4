package dev.kubeone.worker;

/** The version of this build. */
final class Version {
    private Version() {}

    /** Returns the version from the JAR manifest, or "dev" when running from class files. */
    static String current() {
        var version = Version.class.getPackage().getImplementationVersion();
        return version == null ? "dev" : version;
    }
}
