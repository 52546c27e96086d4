package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Check;

/** Validators for 64-bit integer values. */
public enum LargeNumberCheck implements Check<Long> {
    GENERATION("number", "a number of at least 0") {
        @Override
        public boolean holds(Long value) {
            return value >= 0;
        }
    },
    PIDS_LIMIT("number", "-1 or a number of at least 1") {
        @Override
        public boolean holds(Long value) {
            return value == -1 || value >= 1;
        }
    },
    /** A quota below 2 GiB would be smaller than the etcd default. */
    ETCD_QUOTA("bytes", "0 or a number of at least 2147483648 (2 GiB)") {
        @Override
        public boolean holds(Long value) {
            return value == 0 || value >= 1L << 31;
        }
    };

    private final String label;
    private final String expects;

    LargeNumberCheck(String label, String expects) {
        this.label = label;
        this.expects = expects;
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
}
