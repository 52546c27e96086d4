package dev.kubeone.manifests.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** An immutable list of values. */
public final class YamlList implements YamlValue {
    private final List<YamlValue> items;
    private final int line;
    private final int column;

    YamlList(List<YamlValue> items, int line, int column) {
        this.items = List.copyOf(items);
        this.line = line;
        this.column = column;
    }

    public static YamlList empty() {
        return new YamlList(List.of(), 0, 0);
    }

    public List<YamlValue> items() {
        return items;
    }

    YamlList with(int index, YamlValue value) {
        List<YamlValue> copy = new ArrayList<>(items);
        copy.set(index, value);
        return new YamlList(copy, line, column);
    }

    YamlList map(UnaryOperator<YamlValue> change) {
        return new YamlList(items.stream().map(change).toList(), line, column);
    }

    YamlList plus(List<YamlValue> more) {
        List<YamlValue> copy = new ArrayList<>(items);
        copy.addAll(more);
        return new YamlList(copy, line, column);
    }

    @Override
    public int line() {
        return line;
    }

    @Override
    public int column() {
        return column;
    }

    @Override
    public boolean same(YamlValue other) {
        if (!(other instanceof YamlList list) || list.items.size() != items.size()) {
            return false;
        }
        for (int i = 0; i < items.size(); i++) {
            if (!items.get(i).same(list.items.get(i))) {
                return false;
            }
        }
        return true;
    }
}
