package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Block;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.CertificateAuthority;
import dev.kubeone.model.manifest.MachineController;
import dev.kubeone.model.manifest.OperatingSystemManager;

/** Fields of {@link CertificateAuthority}, {@link MachineController} and {@link OperatingSystemManager}. */
final class TrustFields {

    static final Field<String> BUNDLE = Field.of(
            "bundle", new Block(TextCheck.CERTIFICATES), "Additional CA certificates for cluster components to trust.");
    static final Field<String> FILE = text(
                    "file",
                    TextCheck.ANY,
                    "Path to a CA bundle file, relative to the manifest, as an alternative to `bundle`.")
            .like("./ca.pem");
    static final Field<String> VALIDITY = text(
                    "certificateValidityPeriod", TextCheck.DURATION, "Validity period of non-CA certificates.")
            .orDerived("one year (kubeadm default)")
            .like("8760h");
    static final Field<String> CA_VALIDITY = text(
                    "caCertificateValidityPeriod", TextCheck.DURATION, "Validity period of CA certificates.")
            .orDerived("ten years (kubeadm default)")
            .like("87600h");
    static final Shape<CertificateAuthority> AUTHORITY = Kinds.shape(
            "certificate authority",
            v -> new CertificateAuthority(v.get(BUNDLE), v.get(FILE), v.get(VALIDITY), v.get(CA_VALIDITY)),
            BUNDLE,
            FILE,
            VALIDITY,
            CA_VALIDITY);

    static final Field<Boolean> DEPLOY_CONTROLLER = Field.of(
                    "deploy", Kinds.SWITCH, "Deploy machine-controller, which provisions dynamic workers.")
            .orNull()
            .orDerived("true for all providers except `none`")
            .like("true");
    static final Shape<MachineController> CONTROLLER =
            Kinds.shape("machine-controller", v -> new MachineController(v.get(DEPLOY_CONTROLLER)), DEPLOY_CONTROLLER);

    static final Field<Boolean> DEPLOY_MANAGER = Field.of(
                    "deploy", Kinds.SWITCH, "Deploy operating-system-manager, which configures dynamic workers.")
            .orNull()
            .orDerived("same as `machineController.deploy`")
            .like("true");
    static final Field<Boolean> DEVICE_OWNERSHIP =
            flag("enableNonRootDeviceOwnership", "Set device ownership on workers to the pod's user.");
    static final Shape<OperatingSystemManager> SYSTEM_MANAGER = Kinds.shape(
            "operating-system-manager",
            v -> new OperatingSystemManager(v.get(DEPLOY_MANAGER), v.get(DEVICE_OWNERSHIP)),
            DEPLOY_MANAGER,
            DEVICE_OWNERSHIP);

    private TrustFields() {}
}
