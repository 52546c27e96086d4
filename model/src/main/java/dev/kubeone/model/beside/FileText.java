package dev.kubeone.model.beside;

import dev.kubeone.catalog.objects.UnicodeText;
import java.io.CharConversionException;

/** The text of a file that a user wrote. */
public final class FileText {
    private FileText() {}

    /** @throws FileRefusedException unless it is {@link UnicodeText} */
    public static String of(byte[] content) {
        try {
            return UnicodeText.of(content);
        } catch (CharConversionException invalid) {
            throw new FileRefusedException(String.valueOf(invalid.getMessage()), "Save it as UTF-8", invalid);
        }
    }
}
