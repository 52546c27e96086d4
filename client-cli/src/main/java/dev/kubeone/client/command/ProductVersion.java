package dev.kubeone.client.command;

import dev.kubeone.catalog.resources.Resource;
import picocli.CommandLine.IVersionProvider;

/** Provides the version recorded at build time. */
final class ProductVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {RootCommand.NAME + " " + text()};
    }

    static String text() {
        return new Resource(ProductVersion.class, "version.properties")
                .properties()
                .getProperty("version");
    }
}
