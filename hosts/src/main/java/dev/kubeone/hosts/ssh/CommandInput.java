package dev.kubeone.hosts.ssh;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/** A command's standard input. It distinguishes a command that stopped reading from a source that failed. */
final class CommandInput extends OutputStream {

    private final OutputStream stdin;
    private boolean rejected;

    CommandInput(OutputStream stdin) {
        this.stdin = stdin;
    }

    /**
     * Ignores write errors. If the command exited early, its output explains the failure better, and a broken
     * connection is detected when the output is read.
     */
    void send(byte[] script, Consumer<OutputStream> source) {
        try (stdin) {
            write(script);
            stdin.flush();
            source.accept(this);
            stdin.flush();
        } catch (IOException e) {
            rejected = true;
        } catch (RuntimeException e) {
            if (!rejected) {
                throw e;
            }
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            stdin.write(bytes, offset, length);
        } catch (IOException e) {
            rejected = true;
            throw e;
        }
    }
}
