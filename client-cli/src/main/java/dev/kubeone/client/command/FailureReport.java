package dev.kubeone.client.command;

import dev.kubeone.client.text.FailureText;
import dev.kubeone.manifests.loading.ManifestRefusedException;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.ServerFailures;
import io.grpc.StatusRuntimeException;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Reports why a command failed in one line. The stack trace is printed only with {@code --debug}. */
record FailureReport(RootCommand root) implements IExecutionExceptionHandler {
    @Override
    public int handleExecutionException(Exception problem, CommandLine command, ParseResult parsed) {
        if (problem instanceof ParameterException usage) {
            return new UsageReport(root.console()).handleParseException(usage, new String[0]);
        }
        if (root.debug()) {
            problem.printStackTrace(root.console().err());
        }
        if (problem instanceof ManifestRefusedException refused) {
            return report(String.valueOf(refused.getMessage()), FailureKind.MANIFEST);
        }
        if (problem instanceof OperatorException known) {
            return report(FailureText.of(known.failure()), known.failure().kind());
        }
        return remote(problem);
    }

    private int remote(Exception problem) {
        for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
            if (cause instanceof OperatorException ours) {
                return report(FailureText.of(ours.failure()), ours.failure().kind());
            }
            if (cause instanceof StatusRuntimeException status) {
                var known = ServerFailures.of("", status);
                return report(FailureText.of(known.failure()), known.failure().kind());
            }
        }
        return report(
                "unexpected " + problem + " → rerun the command with --debug and include the output in a bug report",
                FailureKind.UNFORESEEN);
    }

    private int report(String sentence, FailureKind kind) {
        root.console().err().println("error: " + root.hints().complete(sentence));
        return kind.exitCode();
    }
}
