package dev.kubeone.client.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Identifies the start of a process independently of the clock. On Linux, a JVM calculates start times from the boot
 * time, which moves whenever the clock is stepped. macOS stores the start time with the process.
 */
final class ProcessStart {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    /** The position of starttime among the fields that follow the command name; see proc_pid_stat(5). */
    private static final int TICKS = 19;

    private ProcessStart() {}

    /** Returns the boot ID and the clock ticks from the boot to the start, or "" if procfs does not list the process. */
    static String of(long pid) {
        try {
            // The command name is arbitrary bytes, and may contain spaces and parentheses.
            var stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
            var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return Files.readString(BOOT_ID).strip() + " " + fields[TICKS];
        } catch (IOException absent) {
            // This is not Linux, or the process has exited.
            return "";
        }
    }
}
