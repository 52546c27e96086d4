package dev.kubeone.manifests.terraform;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Origin;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.Tag;

/** Converts a JSON value to a YAML tree. Each node's mark records the output and attribute that it came from. */
final class TerraformJson {
    /** Enough for a thousand hosts with forty attributes each. */
    static final int MOST_NODES = InputLimit.TERRAFORM_VALUES.most();

    private final JsonParser json;
    private final boolean sensitive;
    private final Diagnostics diagnostics;
    private int nodes;

    TerraformJson(JsonParser json, boolean sensitive, Diagnostics diagnostics) {
        this.json = json;
        this.sensitive = sensitive;
        this.diagnostics = diagnostics;
    }

    /** Reads the value at the current token and leaves the parser at the end of the value. */
    Node read(YamlPath path) throws IOException, TooLargeException {
        nodes++;
        if (nodes > MOST_NODES) {
            throw new TooLargeException(json.currentTokenLocation());
        }
        Mark mark = mark(path);
        return switch (json.currentToken()) {
            case START_OBJECT -> Trees.mapping(fields(path), mark);
            case START_ARRAY -> Trees.list(items(path), mark);
            case VALUE_NUMBER_INT -> Trees.scalar(Tag.INT, shown(), mark);
            case VALUE_NUMBER_FLOAT -> Trees.scalar(Tag.FLOAT, shown(), mark);
            case VALUE_TRUE, VALUE_FALSE -> Trees.scalar(Tag.BOOL, json.getText(), mark);
            case VALUE_NULL -> Trees.scalar(Tag.NULL, "null", mark);
            default -> Trees.scalar(Tag.STR, shown(), mark);
        };
    }

    private List<NodeTuple> fields(YamlPath path) throws IOException, TooLargeException {
        List<NodeTuple> fields = new ArrayList<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            YamlPath place = path.child(name);
            Mark mark = mark(place);
            json.nextToken();
            fields.add(new NodeTuple(Trees.text(name, mark), read(place)));
        }
        return fields;
    }

    private List<Node> items(YamlPath path) throws IOException, TooLargeException {
        List<Node> items = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            items.add(read(path.item(items.size())));
        }
        return items;
    }

    private String shown() throws IOException {
        String text = json.getText();
        if (sensitive) {
            diagnostics.conceal(text);
        }
        return text;
    }

    private Mark mark(YamlPath path) {
        JsonLocation at = json.currentTokenLocation();
        return Origin.mark(
                "terraform output " + path.text(),
                sensitive,
                Math.max(0, at.getLineNr() - 1),
                Math.max(0, at.getColumnNr() - 1));
    }
}
