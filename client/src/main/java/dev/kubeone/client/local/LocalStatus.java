package dev.kubeone.client.local;

/**
 * The status of the local mode processes.
 *
 * @param folder the state directory
 * @param worker the worker for real hosts
 * @param simulatedWorker the worker for simulated hosts
 */
public record LocalStatus(String folder, Part server, Part worker, Part simulatedWorker) {

    /**
     * @param kind "server", "test-server", "real" or "simulated"; "" if the process is not running
     * @param address the listen address, or ""
     * @param webUi the Web UI address, or ""
     */
    public record Part(boolean running, String kind, long pid, long startedAtMs, String address, String webUi) {
        static final Part NONE = new Part(false, "", 0, 0, "", "");

        static Part of(ProcessRecord record) {
            return new Part(
                    true,
                    record.kind(),
                    record.pid(),
                    record.startedAtMs(),
                    record.port() == 0 ? "" : "127.0.0.1:" + record.port(),
                    record.uiPort() == 0 ? "" : "http://127.0.0.1:" + record.uiPort());
        }
    }
}
