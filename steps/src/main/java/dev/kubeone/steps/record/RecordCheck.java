package dev.kubeone.steps.record;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.check.HostCheck;
import java.util.Optional;

/** The cluster's ID on every host, and its record and lock on the control planes. */
public final class RecordCheck extends HostCheck<RecordCheck.Facts> {
    public static final RecordCheck RECORD = new RecordCheck();

    /**
     * The contents of the files, which {@link Marks} parses.
     *
     * @param renewing whether the upkeep timer is restarting the control plane, during which no run gets the lock
     */
    public record Facts(Optional<String> id, Optional<String> record, Optional<Lock> lock, boolean renewing) {}

    /** The lock file, and the time since it was written by the host's own clock. */
    public record Lock(String content, String silentSeconds) {}

    private RecordCheck() {
        super("identity", "the cluster's record and lock", Facts.class, 30);
    }

    public Marks marks(HostFacts host) {
        var facts = of(host);
        return new Marks(
                host.cluster().owner(),
                host.cluster().any(),
                facts.id().orElse(""),
                facts.record().orElse(""),
                facts.lock().map(Lock::content).orElse(""),
                facts.lock().map(lock -> Long.parseLong(lock.silentSeconds())).orElse(0L));
    }
}
