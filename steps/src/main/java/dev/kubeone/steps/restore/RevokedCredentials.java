package dev.kubeone.steps.restore;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.steps.pki.OpenRotation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes what a restore does to the credentials that were rotated or revoked since the backup. */
public final class RevokedCredentials implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return RestorePoint.of(view)
                .filter(point -> !point.lineage().otherCluster())
                .map(point -> {
                    var warnings =
                            RestorePoint.inPlace(view).isEmpty() ? onNewHosts(point.lineage()) : inPlace(view, point);
                    warnings.add(
                            "access that was revoked after the backup by changing or deleting a Secret, ServiceAccount, role or binding is valid again");
                    return warnings;
                })
                .orElse(List.of());
    }

    /** Names the deleted objects. They can change while the plan awaits approval. */
    public static Optional<String> objects(ClusterView view) {
        return RestorePoint.of(view)
                .flatMap(RestorePoint::changes)
                .map(RestorePoint.Changes::revoked)
                .filter(keys -> !keys.isEmpty())
                .map(keys -> "these deleted objects return and may grant access: " + RestoreLoss.listed(keys));
    }

    private static List<String> inPlace(ClusterView view, RestorePoint point) {
        var warnings = new ArrayList<String>();
        var lineage = point.lineage();
        if (lineage.otherCas()) {
            warnings.add(
                    "the control planes keep their current CAs, which replace the backup's in the cluster's ConfigMaps;"
                            + " afterward, restart your pods that use the API, and update any caBundle that contains an earlier CA");
        }
        if (lineage.revoked(Credential.SERVICE_ACCOUNT_KEY)) {
            warnings.add(
                    "the service account key was rotated after the backup and stays revoked; recreate the restored Secrets of type kubernetes.io/service-account-token");
        } else if (!point.backup().full()) {
            warnings.add(
                    "if the service account key was rotated after the snapshot, recreate the restored token Secrets");
        }
        if (point.encryption().replaced()) {
            var custom = !view.manifest()
                    .features()
                    .encryptionProviders()
                    .customEncryptionConfiguration()
                    .isEmpty();
            var rotating = OpenRotation.of(view).filter(open -> open.credential() == Credential.ENCRYPTION_KEY);
            warnings.add(
                    "the backup needs an encryption key that the control planes no longer use, so that key is valid again"
                            + (rotating.isPresent() ? " and the open rotation is discarded; " : "; ")
                            + (custom
                                    ? "add it to customEncryptionConfiguration before the next apply"
                                    : again(Credential.ENCRYPTION_KEY)));
        }
        return warnings;
    }

    private static List<String> onNewHosts(Lineage lineage) {
        var warnings = new ArrayList<String>();
        warnings.add(
                "the cluster gets the backup's CAs and keys; repeat every rotation that was done after the backup");
        Stream.of(Credential.values())
                .filter(lineage::revoked)
                .forEach(credential -> warnings.add("the backup's " + credential.title()
                        + " was revoked by a later rotation and is valid again; " + again(credential)));
        if (lineage.then().cas().size() > 1 && lineage.caRotation().isEmpty()) {
            warnings.add(
                    "the backup has several CAs but no state of a rotation; if one was open, only its signing CAs are restored");
        }
        return warnings;
    }

    private static String again(Credential credential) {
        return "to revoke it, run kubeone-client rotate " + credential.word() + " --to drop afterward";
    }
}
