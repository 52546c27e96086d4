package dev.kubeone.catalog.objects;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes all text that users write: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
public final class UnicodeText {
    private UnicodeText() {}

    /** Omits a byte order mark. A read fails at invalid bytes. */
    public static Reader reader(InputStream in) {
        return new UnicodeReader(in);
    }

    /** @throws CharConversionException for any other encoding, with a message that follows the file's name */
    public static String of(byte[] content) throws CharConversionException {
        var reader = new UnicodeReader(new ByteArrayInputStream(content));
        var text = new StringWriter();
        try {
            reader.transferTo(text);
            return text.toString();
        } catch (IOException invalid) {
            var charset = Charset.forName(reader.getEncoding());
            var before = new String(content, charset).chars().takeWhile(each -> each != 0xFFFD);
            var line = 1 + before.filter(each -> each == '\n').count();
            throw new CharConversionException("is not valid " + charset + " in line " + line);
        }
    }
}
