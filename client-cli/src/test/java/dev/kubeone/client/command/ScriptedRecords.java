package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.model.tracking.RecordRequest;
import dev.kubeone.workflows.contract.RecordActivities;

/** Resolves a cluster's name to the last request that the scripted cluster has planned. Scripted plans take no lock. */
record ScriptedRecords(ScriptedCluster cluster) implements RecordActivities {
    @Override
    public LookupAnswer lookUpCluster(LookupRequest request) {
        var last = cluster.planned.get(request.cluster());
        return new LookupAnswer(
                KnownCluster.NONE,
                last == null ? null : new RunRequest(last.manifest(), last.files(), false, false, "", last.options()));
    }

    @Override
    public boolean lockCluster(RecordRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void writeRecord(RecordRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void unlockCluster(LockClaim claim) {
        throw new UnsupportedOperationException();
    }
}
