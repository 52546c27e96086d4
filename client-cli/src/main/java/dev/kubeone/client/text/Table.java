package dev.kubeone.client.text;

import java.util.ArrayList;
import java.util.List;

/** A text table whose columns fit their widest cell. Cells must not contain control codes. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... head) {
        rows.add(List.of(head));
    }

    public Table row(String... cells) {
        rows.add(List.of(cells));
        return this;
    }

    public boolean isEmpty() {
        return rows.size() == 1;
    }

    /** Returns the header and the rows, without trailing spaces. */
    public List<String> lines() {
        var widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (var row : rows) {
            for (var column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], length(row.get(column)));
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private static String line(List<String> row, int[] widths) {
        var text = new StringBuilder();
        for (var column = 0; column < row.size(); column++) {
            var cell = row.get(column);
            text.append(cell).append(" ".repeat(widths[column] - length(cell) + 2));
        }
        return text.toString().stripTrailing();
    }

    private static int length(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
