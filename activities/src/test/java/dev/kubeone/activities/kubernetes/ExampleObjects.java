package dev.kubeone.activities.kubernetes;

/** Manifests of objects for tests of addons and Helm releases. */
final class ExampleObjects {
    private ExampleObjects() {}

    static String object(String apiVersion, String kind, String namespace, String name, String rest) {
        return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n"
                + (namespace.isEmpty() ? "" : "  namespace: " + namespace + "\n") + rest + "\n";
    }

    static String namespace(String name) {
        return object("v1", "Namespace", "", name, "");
    }

    static String configMap(String namespace, String name) {
        return object("v1", "ConfigMap", namespace, name, "data: {a: b}");
    }

    static String claim(String namespace) {
        return object(
                "v1",
                "PersistentVolumeClaim",
                namespace,
                "data",
                "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}");
    }

    /** Defines the kind Pump in the group {@code group.test}. */
    static String definition(String group) {
        return object(
                "apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "pumps." + group + ".test", """
                spec:
                  group: %s.test
                  scope: Namespaced
                  names: {kind: Pump, plural: pumps, singular: pump}
                  versions:
                    - name: v1
                      served: true
                      storage: true
                      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """.formatted(
                                group));
    }

    static String pump(String group, String name) {
        return object(group + ".test/v1", "Pump", "default", name, "spec: {speed: 1}");
    }

    static String deployment(String namespace, String container, String image) {
        return object("apps/v1", "Deployment", namespace, "web", """
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: %s, image: "%s"}]}
                """.formatted(container, image));
    }
}
