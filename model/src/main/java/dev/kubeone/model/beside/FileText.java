package dev.kubeone.model.beside;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes the text files that users write. */
public final class FileText {
    private FileText() {}

    /**
     * Reads UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes.
     *
     * @throws FileRefusedException for any other encoding
     */
    public static String of(byte[] content) {
        var bytes = ByteBuffer.wrap(content);
        var mark = content.length < 2 ? 0 : bytes.getChar(0);
        var charset = mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        try {
            return charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException invalid) {
            var line = 1
                    + new String(content, 0, bytes.position(), charset)
                            .chars()
                            .filter(each -> each == '\n')
                            .count();
            throw new FileRefusedException("is not valid " + charset + " in line " + line, "Save it as UTF-8", invalid);
        }
    }
}
