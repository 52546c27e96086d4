package dev.kubeone.model.fields;

/** Validators for integer values, each with an inclusive range. */
public enum NumberCheck {
    PORT("port", "a number from 1 to 65535", 1, 65535),
    PERCENT("percentage", "a number from 0 to 100", 0, 100),
    COUNT("number", "a number of at least 0", 0, Long.MAX_VALUE),
    MTU("number", "a number from 576 to 65535", 576, 65535),
    NODE_MASK("prefix length", "a prefix length from 8 to 32", 8, 32),
    NODE_MASK6("prefix length", "a prefix length from 16 to 128", 16, 128),
    SECONDS("time in seconds", "a number from 0 to 86400", 0, 86_400),
    MINUTES("time in minutes", "a number from 0 to 10080", 0, 10_080),
    POSITIVE_SECONDS("time in seconds", "a number from 1 to 86400", 1, 86_400),
    POSITIVE_MINUTES("time in minutes", "a number from 1 to 1440", 1, 1440),
    /** The kubelet kills a static pod after 30 seconds, and open requests need time to finish. */
    SHUTDOWN_DELAY("time in seconds", "a number from 0 to 25", 0, 25),
    HTTP_STATUS("HTTP status", "a number from 100 to 599", 100, 599),
    POSITIVE("number", "a number of at least 1", 1, Long.MAX_VALUE),
    PIDS_LIMIT("number", "-1 or a number of at least 1", 1, Long.MAX_VALUE),
    /** A quota below 2 GiB would be smaller than the etcd default. */
    ETCD_QUOTA("bytes", "0 or a number of at least 2147483648 (2 GiB)", 1L << 31, Long.MAX_VALUE);

    private final String label;
    private final String expects;
    private final long least;
    private final long most;

    NumberCheck(String label, String expects, long least, long most) {
        this.label = label;
        this.expects = expects;
        this.least = least;
        this.most = most;
    }

    public String label() {
        return label;
    }

    public String expects() {
        return expects;
    }

    public boolean holds(long value) {
        return (value >= least && value <= most)
                || (this == PIDS_LIMIT && value == -1)
                || (this == ETCD_QUOTA && value == 0);
    }

    /** The minimum valid value. */
    public long least() {
        return least;
    }

    /** The maximum valid value. */
    public long most() {
        return most;
    }
}
