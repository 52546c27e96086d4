package dev.kubeone.helm;

import java.lang.reflect.InvocationTargetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Restores the JVM's termination signal handlers. Most Helm library calls install handlers for SIGTERM and SIGINT and
 * never remove them, which would prevent the process from stopping and shutdown hooks from running.
 *
 * <p>The handlers are only accessible through {@code sun.misc.Signal}. It is called by reflection because the compiler
 * warning for that class cannot be suppressed.
 */
final class TerminationSignals {
    private static final String PACKAGE = "sun.misc.";
    private static final Map<Object, Object> JAVAS = javas();

    private TerminationSignals() {}

    /** Restores the JVM's handlers. Must first be called before the library is loaded, to record them. */
    static void giveBack() {
        try {
            for (var java : JAVAS.entrySet()) {
                handle(java.getKey(), java.getValue());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not restore the JVM signal handlers", e);
        }
    }

    private static Map<Object, Object> javas() {
        var handlers = new LinkedHashMap<Object, Object>();
        try {
            // Do not use SIG_IGN, because the JVM does not install a handler for an ignored signal.
            var none =
                    Class.forName(PACKAGE + "SignalHandler").getField("SIG_DFL").get(null);
            for (var name : List.of("TERM", "INT", "HUP")) {
                var signal = Class.forName(PACKAGE + "Signal")
                        .getConstructor(String.class)
                        .newInstance(name);
                var own = handle(signal, none);
                handle(signal, own);
                handlers.put(signal, own);
            }
            return handlers;
        } catch (InvocationTargetException withoutSignals) {
            // The JVM was started with -Xrs and has no handlers to restore.
            return Map.of();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JVM does not provide access to signal handlers", e);
        }
    }

    /** Installs a handler and returns the previous one. */
    private static Object handle(Object signal, Object handler) throws ReflectiveOperationException {
        return Class.forName(PACKAGE + "Signal")
                .getMethod("handle", signal.getClass(), Class.forName(PACKAGE + "SignalHandler"))
                .invoke(null, signal, handler);
    }
}
