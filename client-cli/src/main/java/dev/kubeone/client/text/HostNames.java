package dev.kubeone.client.text;

import java.util.List;

/** Formats any number of host names on one line. */
final class HostNames {
    private static final int MOST = 8;

    private HostNames() {}

    /** "w-1, w-2"; "w-1, w-2, w-3 … w-497 (497 hosts)". */
    static String text(List<String> hosts) {
        return text(hosts, ", ", MOST, "hosts");
    }

    /** Returns the hosts followed by a colon, or "" if there are none. With {@code all}, the list is not abbreviated. */
    static String prefix(List<String> hosts, boolean all) {
        return hosts.isEmpty() ? "" : text(hosts, ", ", all ? hosts.size() : MOST, "hosts") + ": ";
    }

    /** Abbreviates a list of more than {@code most} names to the first three and the last. */
    static String text(List<String> names, String between, int most, String what) {
        return names.size() <= most
                ? String.join(between, names)
                : String.join(between, names.subList(0, 3)) + " … " + names.get(names.size() - 1) + " (" + names.size()
                        + " " + what + ")";
    }
}
