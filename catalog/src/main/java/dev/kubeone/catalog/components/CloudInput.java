package dev.kubeone.catalog.components;

/** User-provided inputs for cloud provider controllers, named as in {@code component.yaml}. */
public enum CloudInput {
    /** The provider credentials: the Secret kubeone-ccm-credentials, and {@code .Credentials} in templates. */
    credentials,
    /** {@code cloudProvider.cloudConfig}: the Secret cloud-config. */
    cloudConfig,
    /** {@code cloudProvider.csiConfig}: {@code .CSIConfig} in templates. */
    csiConfig
}
