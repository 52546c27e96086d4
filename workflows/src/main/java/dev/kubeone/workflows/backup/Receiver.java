package dev.kubeone.workflows.backup;

import com.google.protobuf.ByteString;
import java.io.InputStream;
import java.time.Duration;

/** Receives a file from a {@link Sender}. */
public final class Receiver extends InputStream {

    /** How long either side waits for the next message. */
    static final Duration SILENCE = Duration.ofMinutes(2);

    private final Mailbox mailbox;
    private final Duration firstWithin;
    private ByteString part = ByteString.EMPTY;
    private int position;
    private long acknowledged;

    public Receiver(Mailbox mailbox) {
        this(mailbox, SILENCE);
    }

    /** @param firstWithin how long the sender may take to prepare the file */
    public Receiver(Mailbox mailbox, Duration firstWithin) {
        this.mailbox = mailbox;
        this.firstWithin = firstWithin;
    }

    @Override
    public int read() {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) {
        if (length == 0) {
            return 0;
        }
        if (acknowledged == 0 || (position == part.size() && !part.isEmpty())) {
            part = mailbox.await(acknowledged + 1, acknowledged == 0 ? firstWithin : SILENCE);
            position = 0;
            acknowledged += 2;
            mailbox.post(acknowledged, ByteString.EMPTY);
        }
        if (part.isEmpty()) {
            return -1;
        }
        var some = Math.min(length, part.size() - position);
        part.substring(position, position + some).copyTo(bytes, offset);
        position += some;
        return some;
    }
}
