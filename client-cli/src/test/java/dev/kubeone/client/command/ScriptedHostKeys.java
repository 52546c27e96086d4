package dev.kubeone.client.command;

import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.NewHostKey;
import dev.kubeone.workflows.contract.HostKeyActivities;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Answers requests for host keys with the given answers, in order, and then with no keys. */
final class ScriptedHostKeys implements HostKeyActivities {
    final Queue<HostKeysAnswer> answers = new ConcurrentLinkedQueue<>();
    final List<List<NewHostKey>> confirmed = new CopyOnWriteArrayList<>();

    @Override
    public HostKeysAnswer hostKeys(HostKeysRequest request) {
        confirmed.add(request.confirmed());
        return Objects.requireNonNullElse(answers.poll(), HostKeysAnswer.NONE);
    }
}
