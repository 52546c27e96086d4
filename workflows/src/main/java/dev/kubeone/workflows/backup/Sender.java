package dev.kubeone.workflows.backup;

import com.google.protobuf.ByteString;
import java.io.OutputStream;

/**
 * Sends a file to a {@link Receiver}. Parts have odd message numbers, and the following number acknowledges each. An
 * empty part marks the end.
 */
public final class Sender extends OutputStream {

    /** Below the 512 KiB at which a Temporal server logs a warning. */
    private static final int PART = 500 * 1024;

    private final Mailbox mailbox;
    private final byte[] part = new byte[PART];
    private int filled;
    private long acknowledgement;

    public Sender(Mailbox mailbox) {
        this.mailbox = mailbox;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (var done = 0; done < length; ) {
            var some = Math.min(PART - filled, length - done);
            System.arraycopy(bytes, offset + done, part, filled, some);
            filled += some;
            done += some;
            if (filled == PART) {
                send();
            }
        }
    }

    /** Sends the rest, and waits until the receiver has it. */
    public void finish() {
        if (filled > 0) {
            send();
        }
        send();
        mailbox.await(acknowledgement, Receiver.SILENCE);
    }

    private void send() {
        mailbox.await(acknowledgement, Receiver.SILENCE);
        mailbox.post(acknowledgement + 1, ByteString.copyFrom(part, 0, filled));
        acknowledgement += 2;
        filled = 0;
    }
}
