package dev.kubeone.client.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** Provides the version recorded at build time. */
final class ProductVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {RootCommand.NAME + " " + text()};
    }

    static String text() {
        var properties = new Properties();
        try (var file = ProductVersion.class.getResourceAsStream("version.properties")) {
            properties.load(file);
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read the client version", cause);
        }
        return properties.getProperty("version");
    }
}
