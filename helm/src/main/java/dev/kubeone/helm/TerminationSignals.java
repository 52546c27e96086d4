package dev.kubeone.helm;

import java.lang.reflect.InvocationTargetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Java's own handlers of the signals that end a process. Helm's library takes SIGTERM and SIGINT for itself in most of its
 * calls, and keeps them: the process could not be stopped, and no shutdown hook would run.
 *
 * <p>Only {@code sun.misc.Signal} gives access to them. It is called by reflection because the compiler warns of that class,
 * and no annotation stops it.
 */
final class TerminationSignals {
    private static final String PACKAGE = "sun.misc.";
    private static final Map<Object, Object> JAVAS = javas();

    private TerminationSignals() {}

    /** Gives the signals back to Java. The first call must come before the library is loaded: it notes who has them. */
    static void giveBack() {
        try {
            for (var java : JAVAS.entrySet()) {
                handle(java.getKey(), java.getValue());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("signals cannot be given back to Java", e);
        }
    }

    private static Map<Object, Object> javas() {
        var handlers = new LinkedHashMap<Object, Object>();
        try {
            // Not SIG_IGN: Java leaves a signal alone that is ignored.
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
            // Java was started with -Xrs: it has no handlers that could be lost.
            return Map.of();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java has no signals to give back", e);
        }
    }

    /** Returns who had the signal until now. */
    private static Object handle(Object signal, Object handler) throws ReflectiveOperationException {
        return Class.forName(PACKAGE + "Signal")
                .getMethod("handle", signal.getClass(), Class.forName(PACKAGE + "SignalHandler"))
                .invoke(null, signal, handler);
    }
}
