package dev.kubeone.workflows.contract;

import io.temporal.client.WorkflowExecutionMetadata;
import java.util.List;

/**
 * The command line that started a run or a rollout. It is kept in the memo, and is only used to suggest commands.
 *
 * @param launcher whether the program was {@code kubeone}
 * @param arguments the command's name and its own arguments
 * @param manifest the flags that select the manifest, or none for a rollout
 */
public record StartCommand(boolean launcher, List<String> arguments, List<String> manifest) {
    public static final String MEMO = "command";
    public static final StartCommand UNKNOWN = new StartCommand(false, List.of(), List.of());

    public StartCommand {
        arguments = List.copyOf(arguments);
        manifest = List.copyOf(manifest);
    }

    /** Runs of schedules, rollouts and older clients have none. */
    public static StartCommand of(WorkflowExecutionMetadata run) {
        return run.getMemo(MEMO, StartCommand.class) instanceof StartCommand command ? command : UNKNOWN;
    }
}
