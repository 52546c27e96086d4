package dev.kubeone.model.beside;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes all text that users write: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
public final class FileText {
    private FileText() {}

    /** Omits a byte order mark. A read fails at invalid bytes. */
    public static Reader reader(InputStream in) {
        return new UnicodeReader(in);
    }

    /** @throws FileRefusedException for any other encoding */
    public static String of(byte[] content) {
        var reader = new UnicodeReader(new ByteArrayInputStream(content));
        var text = new StringWriter();
        try {
            reader.transferTo(text);
            return text.toString();
        } catch (IOException invalid) {
            var charset = Charset.forName(reader.getEncoding());
            var before = new String(content, charset).chars().takeWhile(each -> each != 0xFFFD);
            throw new FileRefusedException(
                    "is not valid " + charset + " in line "
                            + (1 + before.filter(each -> each == '\n').count()),
                    "Save it as UTF-8",
                    invalid);
        }
    }
}
