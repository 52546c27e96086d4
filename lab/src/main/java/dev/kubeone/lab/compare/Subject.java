package dev.kubeone.lab.compare;

/**
 * The grantee of permissions: a service account, a user, a group, or a built-in role that other roles aggregate to.
 *
 * @param namespace the namespace of a service account; otherwise ""
 */
record Subject(String kind, String namespace, String name) {
    static final String SERVICE_ACCOUNT = "ServiceAccount";

    static Subject serviceAccount(String namespace, String name) {
        return new Subject(SERVICE_ACCOUNT, namespace, name);
    }

    String place() {
        return kind + "/" + name;
    }
}
