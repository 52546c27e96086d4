package dev.kubeone.workflows.payloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.transfer.stores.DirectoryStore;
import dev.kubeone.transfer.stores.FileStore;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Stores payloads as {@code <workflow>/<digest>}. */
public final class StoredPayloads implements PayloadStore {
    /** A payload newer than this is not written again. Must be well below the cleanup grace period. */
    private static final Duration FRESH = Duration.ofHours(12);

    private final FileStore store;

    StoredPayloads(FileStore store) {
        this.store = store;
    }

    /** @param directory shared by clients and workers, for example on the same machine */
    public static StoredPayloads in(Path directory) {
        return new StoredPayloads(
                new DirectoryStore(
                        directory,
                        false,
                        directory.toString(),
                        "free up disk space or correct KUBEONE_PAYLOADS, which must be the same directory for clients and workers, then retry"));
    }

    @Override
    public void put(Key key, byte[] bytes) {
        store.using("store a payload of " + bytes.length + " bytes", () -> {
            if (!store.refresh(path(key), Instant.now().minus(FRESH))) {
                store.write(path(key), sink -> sink.write(bytes));
            }
            return key;
        });
    }

    @Override
    public byte[] get(Key key) {
        return store.using("read a payload of " + key.owner(), () -> store.read(path(key), InputStream::readAllBytes));
    }

    @Override
    public List<String> owners() {
        return store.using("list payloads", () -> store.directories("")).stream()
                .map(name -> URLDecoder.decode(name, UTF_8))
                .toList();
    }

    @Override
    public List<Kept> of(String owner) {
        return store.using("list payloads", () -> store.files(directory(owner))).entrySet().stream()
                .map(file -> new Kept(new Key(owner, file.getKey()), file.getValue()))
                .toList();
    }

    @Override
    public void remove(Key key) {
        store.using("remove a payload of " + key.owner(), () -> {
            store.delete(path(key));
            return key;
        });
    }

    /** Dots have a meaning only in a file system. */
    private String directory(String owner) {
        var name = URLEncoder.encode(owner, UTF_8);
        return (store instanceof DirectoryStore ? name.replace(".", "%2E") : name) + "/";
    }

    private String path(Key key) {
        return directory(key.owner()) + key.sha256();
    }
}
