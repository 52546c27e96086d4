package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Check;

/** Validators for integer values, each with an inclusive range. */
public enum NumberCheck implements Check<Integer> {
    PORT("port", "a number from 1 to 65535", 1, 65535),
    PERCENT("percentage", "a number from 0 to 100", 0, 100),
    COUNT("number", "a number of at least 0", 0, Integer.MAX_VALUE),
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
    POSITIVE("number", "a number of at least 1", 1, Integer.MAX_VALUE);

    private final String label;
    private final String expects;
    private final int least;
    private final int most;

    NumberCheck(String label, String expects, int least, int most) {
        this.label = label;
        this.expects = expects;
        this.least = least;
        this.most = most;
    }

    @Override
    public String label() {
        return label;
    }

    @Override
    public String expects() {
        return expects;
    }

    @Override
    public String hint() {
        return "";
    }

    @Override
    public boolean holds(Integer value) {
        return value >= least && value <= most;
    }

    /** The minimum valid value. */
    public int least() {
        return least;
    }

    /** The maximum valid value. */
    public int most() {
        return most;
    }
}
