package dev.kubeone.steps.snapshots;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads one bucket of a bbolt file (format 2, little-endian) from a stream, so that a decrypted snapshot never touches
 * the worker's disk. Every page is summarized as it passes. Freed pages keep their old content, so only those that the
 * root leads to are used.
 *
 * @param <T> the summary of an entry
 */
final class BoltBucket<T> extends OutputStream {
    private static final int MAGIC = 0xED0CDAED;
    private static final int FORMAT = 2;
    /** The size of the header of a page, of an element and of a bucket. */
    private static final int HEADER = 16;
    /** Page sizes are multiples of this. */
    private static final int BLOCK = 4096;

    private static final int BRANCH = 1;
    private static final int LEAF = 2;
    private static final int LARGEST_PAGE = 64 << 20;

    private record Page<T>(List<Long> children, List<T> entries) {}

    /** A page with its overflow pages. A freed one may overlap others. */
    private record Incomplete(long id, ByteBuffer bytes) {}

    private final ByteBuffer name;
    private final BiFunction<ByteBuffer, ByteBuffer, Optional<T>> summary;
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
    private final List<Incomplete> incomplete = new ArrayList<>();
    private final Map<Long, Page<T>> pages = new HashMap<>();
    private long position;
    private int pageSize;
    private long root = -1;
    private long transaction = -1;

    /** @param summary of a key and its value; it is also called for other buckets and freed pages */
    BoltBucket(String name, BiFunction<ByteBuffer, ByteBuffer, Optional<T>> summary) {
        this.name = UTF_8.encode(name);
        this.summary = summary;
    }

    /** Returns the summaries in the order of their keys, or empty if the file has another format. Call it once. */
    Optional<List<T>> entries() {
        var entries = new ArrayList<T>();
        return collect(root, entries) ? Optional.of(entries) : Optional.empty();
    }

    private boolean collect(long id, List<T> entries) {
        var page = pages.remove(id);
        if (page == null) {
            return false;
        }
        entries.addAll(page.entries());
        return page.children().stream().allMatch(child -> collect(child, entries));
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (var done = 0; done < length; ) {
            var some = Math.min(length - done, block.remaining());
            block.put(bytes, offset + done, some);
            done += some;
            if (!block.hasRemaining()) {
                startPage();
                incomplete.forEach(page -> page.bytes().put(block.rewind()));
                incomplete.removeIf(this::finished);
                position += BLOCK;
                block.clear();
            }
        }
    }

    /** The first two pages are meta pages. That of the later transaction has the current root. */
    private void startPage() {
        var meta = (position == 0 || position == pageSize)
                && block.getInt(HEADER) == MAGIC
                && block.getInt(HEADER + 4) == FORMAT;
        if (meta && block.getLong(HEADER + 48) > transaction) {
            transaction = block.getLong(HEADER + 48);
            pageSize = block.getInt(HEADER + 8);
            root = block.getLong(HEADER + 16);
        }
        var id = block.getLong(0);
        var type = block.getShort(8);
        var size = (block.getInt(12) + 1L) * pageSize;
        var plausible = size > 0 && size <= LARGEST_PAGE && size % BLOCK == 0;
        if (plausible && id * pageSize == position && (type == BRANCH || type == LEAF)) {
            incomplete.add(new Incomplete(id, ByteBuffer.allocate((int) size)));
        }
    }

    private boolean finished(Incomplete page) {
        if (page.bytes().hasRemaining()) {
            return false;
        }
        try {
            var children = new ArrayList<Long>();
            var entries = new ArrayList<T>();
            read(page.bytes(), children, entries);
            pages.put(page.id(), new Page<>(List.copyOf(children), List.copyOf(entries)));
        } catch (IndexOutOfBoundsException | IllegalArgumentException overwritten) {
            // Expected of a freed page. If the page is in use, entries() finds it missing.
        }
        return true;
    }

    private void read(ByteBuffer page, List<Long> children, List<T> entries) {
        var count = Short.toUnsignedInt(page.order(ByteOrder.LITTLE_ENDIAN).getShort(10));
        for (var at = HEADER; at <= count * HEADER; at += HEADER) {
            if (page.getShort(8) == BRANCH) {
                children.add(page.getLong(at + 8));
                continue;
            }
            var start = at + page.getInt(at + 4);
            var key = page.slice(start, page.getInt(at + 8));
            var value = page.slice(start + key.limit(), page.getInt(at + 12)).order(ByteOrder.LITTLE_ENDIAN);
            var isBucket = page.getInt(at) != 0;
            if (!isBucket) {
                summary.apply(key, value).ifPresent(entries::add);
            } else if (key.equals(name) && value.getLong(0) != 0) {
                children.add(value.getLong(0));
            } else if (key.equals(name)) {
                // A small bucket has its only page inline.
                read(value.position(HEADER).slice(), children, entries);
            }
        }
    }
}
