package dev.kubeone.catalog.releases;

/**
 * The newest Kubernetes release that the bundled machine-controller and operating-system-manager support.
 *
 * @param newestMinor {@code 1.36}
 * @param machineController the version that this was checked for
 * @param operatingSystemManager the version that this was checked for
 */
public record MachineSupport(String newestMinor, String machineController, String operatingSystemManager) {}
