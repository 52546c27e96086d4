package dev.kubeone.lab.compare;

/** The comparison cannot run. The message names the input, the cause and the next action. */
final class BadInputException extends RuntimeException {
    private static final long serialVersionUID = 1;

    BadInputException(String message) {
        super(message);
    }

    BadInputException(String message, Throwable cause) {
        super(message, cause);
    }
}
