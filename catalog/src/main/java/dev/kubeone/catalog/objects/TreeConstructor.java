package dev.kubeone.catalog.objects;

import java.io.Reader;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Converts YAML documents to plain Java values. */
final class TreeConstructor extends SafeConstructor {
    /** The maximum size of an addon file, in characters. */
    private static final int LONGEST = 4_000_000;

    private static final int MOST_ALIASES = 10_000;

    TreeConstructor(boolean duplicateKeys) {
        super(options());
        setAllowDuplicateKeys(duplicateKeys);
        setWarnOnDuplicateKeys(false);
    }

    /** Returns the root node of each document, parsed lazily. */
    static Iterable<Node> documents(Reader text) {
        var output = new DumperOptions();
        var representer = new Representer(output);
        return new Yaml(new SafeConstructor(options()), representer, output, options(), new KubectlResolver())
                .composeAll(text);
    }

    Object tree(Node document) {
        return constructDocument(document);
    }

    private static LoaderOptions options() {
        var options = new LoaderOptions();
        options.setAllowRecursiveKeys(false);
        options.setCodePointLimit(LONGEST);
        options.setNestingDepthLimit(JsonTree.DEEPEST);
        // The effective limit is on the size of the expanded tree.
        options.setMaxAliasesForCollections(MOST_ALIASES);
        return options;
    }

    /** Resolves plain scalars as in YAML 1.1, except that dates and base 60 numbers are strings. */
    private static final class KubectlResolver extends Resolver {
        @Override
        public Tag resolve(NodeId kind, String value, boolean implicit) {
            var tag = super.resolve(kind, value, implicit);
            var number = tag.equals(Tag.INT) || tag.equals(Tag.FLOAT);
            return tag.equals(Tag.TIMESTAMP) || (number && value.contains(":")) ? Tag.STR : tag;
        }
    }
}
