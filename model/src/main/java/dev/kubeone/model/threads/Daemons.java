package dev.kubeone.model.threads;

import java.util.concurrent.ThreadFactory;

/** Creates threads that do not keep the process alive. */
public record Daemons(String name) implements ThreadFactory {
    @Override
    public Thread newThread(Runnable work) {
        var thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    public void start(Runnable work) {
        newThread(work).start();
    }
}
