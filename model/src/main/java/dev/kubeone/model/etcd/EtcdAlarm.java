package dev.kubeone.model.etcd;

/**
 * An active alarm. It affects the whole cluster, regardless of the member that raised it.
 *
 * @param memberId in hexadecimal; the member may have been removed since
 * @param member the member's name, or its ID if it is not in the member list
 * @param type {@link #NOSPACE} or {@link #CORRUPT}
 */
public record EtcdAlarm(String memberId, String member, String type) {
    public static final String NOSPACE = "NOSPACE";
    public static final String CORRUPT = "CORRUPT";

    public String sentence() {
        return type + " on " + member;
    }
}
