package dev.kubeone.model.failure;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Describes file access errors. Some Java exceptions have only the path as their message. */
public final class FileFault {
    private FileFault() {}

    public static String why(Throwable fault) {
        if (fault instanceof NoSuchFileException missing) {
            return missing.getFile() + " does not exist";
        }
        return fault instanceof AccessDeniedException denied
                ? "permission denied for " + denied.getFile()
                : String.valueOf(fault.getMessage());
    }
}
