package dev.kubeone.client.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the entries of a plan so that hosts print the entries they have in common once.
 *
 * <p>Only leading entries are shared. Reading the blocks that list a host from top to bottom therefore gives the entries
 * of that host in their original order.
 */
final class HostBlocks {
    private HostBlocks() {}

    record Block<T>(List<String> hosts, List<T> entries) {}

    static <T> List<Block<T>> of(Map<String, List<T>> byHost) {
        return from(0, List.copyOf(byHost.keySet()), byHost);
    }

    private static <T> List<Block<T>> from(int start, List<String> hosts, Map<String, List<T>> byHost) {
        var blocks = new ArrayList<Block<T>>();
        for (var group : groupsAt(start, hosts, byHost)) {
            var end = start + 1;
            while (groupsAt(end, group, byHost).equals(List.of(group))) {
                end++;
            }
            blocks.add(new Block<>(group, entries(group.get(0), byHost).subList(start, end)));
            blocks.addAll(from(end, group, byHost));
        }
        return blocks;
    }

    /** Groups hosts by their entry at the index. Hosts with fewer entries are omitted. */
    private static <T> List<List<String>> groupsAt(int index, List<String> hosts, Map<String, List<T>> byHost) {
        var groups = new LinkedHashMap<T, List<String>>();
        for (var host : hosts) {
            var entries = entries(host, byHost);
            if (index < entries.size()) {
                groups.computeIfAbsent(entries.get(index), any -> new ArrayList<>())
                        .add(host);
            }
        }
        return List.copyOf(groups.values());
    }

    private static <T> List<T> entries(String host, Map<String, List<T>> byHost) {
        return byHost.getOrDefault(host, List.of());
    }
}
