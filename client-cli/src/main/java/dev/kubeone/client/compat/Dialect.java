package dev.kubeone.client.compat;

/** The launcher that started the client. Both run the same commands. */
public enum Dialect {
    CLIENT("kubeone-client"),
    /** Uses KubeOne's command names and defaults. */
    KUBEONE("kubeone");

    private final String executable;

    Dialect(String executable) {
        this.executable = executable;
    }

    public String executable() {
        return executable;
    }
}
