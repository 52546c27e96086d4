package dev.kubeone.manifests.yaml;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Computes the spans of all values in a text that is known to be a single valid document. */
final class TextSpanReader {
    private final String text;
    private final Parser parser;
    private final Map<String, TextSpan> anchors = new HashMap<>();
    /** The char offset of each code point, or null if char and code point offsets are equal. */
    private final int @Nullable [] offsets;

    private TextSpanReader(String text) {
        this.text = text;
        this.parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
        this.offsets = offsets(text);
    }

    static TextSpan read(String text) {
        TextSpanReader reader = new TextSpanReader(text);
        reader.parser.getEvent();
        reader.parser.getEvent();
        return reader.spot(reader.parser.getEvent());
    }

    private TextSpan spot(Event event) {
        TextSpan spot = new TextSpan(at(event.getStartMark()), at(event.getEndMark()), flow(event));
        if (event instanceof AliasEvent alias) {
            spot.text = alias.getAnchor();
            spot.target = anchors.get(alias.getAnchor());
            return spot;
        }
        String anchor = ((NodeEvent) event).getAnchor();
        if (anchor != null) {
            anchors.put(anchor, spot);
        }
        if (event instanceof ScalarEvent scalar) {
            spot.text = scalar.getValue();
            spot.end = withoutBlanks(spot);
        } else if (event instanceof MappingStartEvent) {
            entries(spot);
        } else {
            items(spot);
        }
        return spot;
    }

    // A block scalar's mark ends after the line breaks that follow it.
    private int withoutBlanks(TextSpan scalar) {
        int end = scalar.end;
        while (end > scalar.start && Character.isWhitespace(text.charAt(end - 1))) {
            end--;
        }
        return end;
    }

    private void entries(TextSpan map) {
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            TextSpan key = spot(parser.getEvent());
            map.entries.add(new TextSpan.Entry(key, spot(parser.getEvent())));
        }
        map.end = at(parser.getEvent().getEndMark());
    }

    private void items(TextSpan list) {
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            list.items.add(spot(parser.getEvent()));
        }
        list.end = at(parser.getEvent().getEndMark());
    }

    private static boolean flow(Event event) {
        return event instanceof CollectionStartEvent start && start.isFlow();
    }

    private int at(Mark mark) {
        return offsets == null ? mark.getIndex() : offsets[mark.getIndex()];
    }

    private static int @Nullable [] offsets(String text) {
        int count = text.codePointCount(0, text.length());
        if (count == text.length()) {
            return null;
        }
        int[] offsets = new int[count + 1];
        int offset = 0;
        for (int i = 0; i < count; i++) {
            offsets[i] = offset;
            offset += Character.charCount(text.codePointAt(offset));
        }
        offsets[count] = offset;
        return offsets;
    }
}
