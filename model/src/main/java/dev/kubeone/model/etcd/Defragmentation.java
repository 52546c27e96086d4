package dev.kubeone.model.etcd;

import java.util.List;

/**
 * The progress or result of defragmenting all members.
 *
 * @param skipped the voting members that were not healthy
 */
public record Defragmentation(List<Defragmented> done, List<String> skipped) {

    public Defragmentation {
        done = List.copyOf(done);
        skipped = List.copyOf(skipped);
    }
}
