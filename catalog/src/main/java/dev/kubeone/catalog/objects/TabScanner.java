package dev.kubeone.catalog.objects;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/** Accepts tabs between tokens, as kubectl does and SnakeYAML does not. Blocks must still be indented with spaces. */
final class TabScanner implements Scanner {
    private final int[] text;
    private final StreamReader reader;
    private final Scanner scanner;

    /** Tabs at the start of a line. The scanner reads ahead, so it is not yet known whether they are inside brackets. */
    private final Queue<ScannerException> indentations = new ArrayDeque<>();

    private int brackets;

    TabScanner(String text, LoaderOptions options) {
        this.text = text.indexOf('\t') < 0 ? new int[0] : text.codePoints().toArray();
        this.reader = new StreamReader(text);
        this.scanner = new ScannerImpl(reader, options);
    }

    @Override
    public boolean checkToken(Token.ID... choices) {
        return skippingTabs(() -> scanner.checkToken(choices));
    }

    @Override
    public Token peekToken() {
        return skippingTabs(scanner::peekToken);
    }

    @Override
    public Token getToken() {
        var token = scanner.getToken();
        brackets += switch (token.getTokenId()) {
            case FlowMappingStart, FlowSequenceStart -> 1;
            case FlowMappingEnd, FlowSequenceEnd -> -1;
            default -> 0;
        };
        return token;
    }

    @Override
    public void resetDocumentIndex() {
        scanner.resetDocumentIndex();
    }

    /** The scanner stops in front of a character that cannot start a token, and can continue behind it. */
    private <T> T skippingTabs(Supplier<T> scan) {
        while (true) {
            try {
                var result = scan.get();
                rejectBlockIndentation();
                return result;
            } catch (ScannerException e) {
                if (!"while scanning for the next token".equals(e.getContext())
                        || e.getProblemMark().getIndex() != reader.getIndex()
                        || reader.peek() != '\t') {
                    throw e;
                }
                if (inIndentation()) {
                    indentations.add(e);
                }
                reader.forward();
            }
        }
    }

    private void rejectBlockIndentation() {
        while (!indentations.isEmpty()
                && indentations.element().getProblemMark().getIndex()
                        < scanner.peekToken().getStartMark().getIndex()) {
            var tab = indentations.remove();
            if (brackets == 0) {
                throw tab;
            }
        }
    }

    private boolean inIndentation() {
        var at = reader.getIndex();
        while (at > 0 && (text[at - 1] == ' ' || text[at - 1] == '\t')) {
            at--;
        }
        return at == 0 || text[at - 1] == '\n' || text[at - 1] == '\r';
    }
}
