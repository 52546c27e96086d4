package dev.kubeone.model.etcd;

/** The size of a member's database file before and after its defragmentation. */
public record Defragmented(String member, long bytesBefore, long bytesAfter) {
    public String sentence() {
        return member + " from " + EtcdSpace.text(bytesBefore) + " to " + EtcdSpace.text(bytesAfter);
    }
}
