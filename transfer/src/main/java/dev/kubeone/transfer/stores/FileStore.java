package dev.kubeone.transfer.stores;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * The files in a directory or a bucket. Paths are relative, and those of directories are empty or end with a slash. Call the
 * methods that access the store within {@link #using}.
 */
public interface FileStore {
    /** Returns the location of a file for display. The file does not have to exist. */
    String place(String path);

    /** Returns the names of the subdirectories, sorted. */
    List<String> directories(String directory) throws IOException;

    /** Returns the names of the complete files with the times of their last writes. */
    SortedMap<String, Instant> files(String directory) throws IOException;

    /** @throws java.nio.file.NoSuchFileException if the file does not exist */
    <T> T read(String path, Reader<T> reader) throws IOException;

    /** Creates or replaces a file atomically. If {@code writer} throws, the store is unchanged. */
    void write(String path, Writer writer) throws IOException;

    /** Returns whether the file exists and now counts as written after the given time. Otherwise, write it. */
    boolean refresh(String path, Instant after) throws IOException;

    void delete(String path) throws IOException;

    /** Removes what the writes of dead processes have left behind, if it is older than the given time. */
    void removeIncomplete(String directory, Instant before) throws IOException;

    /**
     * Explains the store's errors.
     *
     * @param what the action for the error message
     * @throws dev.kubeone.model.failure.OperatorException if the store is unavailable
     */
    <T> T using(String what, Work<T> work);

    interface Reader<T> {
        T read(InputStream file) throws IOException;
    }

    interface Writer {
        void writeTo(OutputStream sink) throws IOException;
    }

    interface Work<T> {
        T run() throws IOException;
    }
}
