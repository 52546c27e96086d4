package dev.kubeone.model.etcd;

/**
 * The storage of an etcd member. A value that is unknown is 0.
 *
 * @param bytes the size of the database file, which counts against the quota
 * @param bytesInUse the part of the file that a defragmentation keeps
 * @param quotaBytes the quota of the running process; also 0 if the quota is disabled
 * @param freeDiskBytes the free space of the file system with the data directory
 */
public record EtcdSpace(long bytes, long bytesInUse, long quotaBytes, long freeDiskBytes) {
    public static final EtcdSpace UNKNOWN = new EtcdSpace(0, 0, 0, 0);

    /** From this share of the quota on, the database is reported as nearly full. */
    public static final int NEARLY_FULL_PERCENT = 80;

    /** From this share of the quota on, a disarmed NOSPACE alarm would soon be raised again. */
    public static final int FULL_PERCENT = 95;

    /** Returns the size as a share of the quota, rounded down; 0 without a quota. */
    public long percent() {
        return quotaBytes <= 0 ? 0 : bytes * 100 / quotaBytes;
    }

    /** Such as "1800 MB, 83% of its quota of 2147 MB". */
    public String usage() {
        return text(bytes) + ", " + percent() + "% of its quota of " + text(quotaBytes);
    }

    /** Formats a size in decimal units, as etcdctl does. */
    public static String text(long bytes) {
        return bytes < 1_000_000 ? (bytes + 500) / 1000 + " kB" : (bytes + 500_000) / 1_000_000 + " MB";
    }
}
