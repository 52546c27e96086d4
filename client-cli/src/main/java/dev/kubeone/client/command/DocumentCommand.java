package dev.kubeone.client.command;

import dev.kubeone.client.compat.CommandDocuments;
import dev.kubeone.model.failure.FailureKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "document",
        description = "Write the help of each command to a file.",
        footer = {"", "Example:", "  kubeone-client document man -o man1"})
final class DocumentCommand extends Subcommand {
    @Parameters(paramLabel = "FORMAT", description = "Document format: ${COMPLETION-CANDIDATES}.")
    private CommandDocuments.Format format;

    @Option(
            names = {"-o", "--output-dir"},
            defaultValue = "/tmp",
            paramLabel = "DIR",
            description = "Output directory. Default: ${DEFAULT-VALUE}.")
    private String directory;

    @Override
    public Integer call() {
        var target = console().directory().resolve(directory);
        Map<String, String> files;
        try {
            Files.createDirectories(target);
            files = CommandDocuments.of(command().getParent(), format);
            for (var file : files.entrySet()) {
                // The default directory is shared, so another user may have placed a link there.
                Files.writeString(
                        target.resolve(file.getKey()),
                        file.getValue(),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        LinkOption.NOFOLLOW_LINKS);
            }
        } catch (IOException cause) {
            throw FailureKind.USAGE.error(
                    "write the documents", directory, cause.toString(), "specify a writable directory with -o", cause);
        }
        notice("Wrote " + files.size() + " files to " + target);
        return 0;
    }
}
