package dev.kubeone.steps.addons.objects;

import dev.kubeone.manifests.templates.CloudData;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.List;

/** What the addons directory requires, determined without rendering it. */
public final class AddonDirectory {
    private AddonDirectory() {}

    /** Whether a template may read secrets of the cloud provider or of registries. */
    public static boolean readsCloud(FileBundle files) {
        return AddonBundles.unpack(files).values().stream().anyMatch(CloudData::readBy);
    }

    /** Returns the directories that replace a component that is not enabled. */
    public static List<String> leftOut(KubeOneCluster manifest, FileBundle files) {
        return UserAddon.leftOut(manifest, AddonBundles.unpack(files));
    }
}
