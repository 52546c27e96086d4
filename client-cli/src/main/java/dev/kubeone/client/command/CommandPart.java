package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.ParameterException;

/** A command or a group of flags. The parser gives each the root of the command line that it belongs to. */
abstract class CommandPart {
    private @Nullable RootCommand root;

    static IFactory factory(RootCommand root) {
        return new IFactory() {
            @Override
            public <K> K create(Class<K> type) throws Exception {
                var created = CommandLine.defaultFactory().create(type);
                if (created instanceof CommandPart part) {
                    part.join(root);
                }
                return created;
            }
        };
    }

    final void join(RootCommand other) {
        root = other;
    }

    final RootCommand root() {
        return Objects.requireNonNull(root, "the parser creates every part");
    }

    final ConsoleContext console() {
        return root().console();
    }

    final Server connect(Purpose purpose) {
        return root().connect(purpose);
    }

    /** Whether the command was started through the launcher that behaves like KubeOne. */
    final boolean isKubeOne() {
        return root().dialect() == Dialect.KUBEONE;
    }

    /** Prints a line on standard error. */
    final void notice(String line) {
        console().err().println(line);
    }

    final void warn(String text) {
        console().warn(text);
    }

    /** Returns the command that is running. */
    final CommandLine command() {
        return root().running();
    }

    /** Returns the error for arguments that the parser accepts, but the command does not. */
    final ParameterException invalid(String message) {
        return new ParameterException(command(), message);
    }

    final ParameterException invalid(String message, Exception cause) {
        return new ParameterException(command(), message, cause);
    }
}
