package dev.kubeone.hosts;

import java.time.Duration;
import java.util.Map;

/**
 * A short-lived command to run on a host.
 *
 * @param name identifies the command in messages and to simulated hosts, such as "observe"
 * @param script a bash script, sent over stdin and never on a command line
 * @param environment environment variables, which are the script's only input
 * @param timeout the time after which the command is killed
 */
public record Command(String name, String script, Map<String, String> environment, Duration timeout) {
    public Command {
        environment = Map.copyOf(environment);
    }
}
