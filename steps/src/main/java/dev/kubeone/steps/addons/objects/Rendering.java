package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.catalog.templates.BadTemplateException;
import dev.kubeone.catalog.templates.TemplateEngine;
import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.manifests.templates.TemplateInputs;
import dev.kubeone.manifests.templates.Templates;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Renders all addons and components once.
 *
 * @param parameter maps a parameter or reference to its value in a template
 * @param authority the cluster CA certificate, or ""
 */
record Rendering(
        TemplateEngine engine,
        KubeOneCluster manifest,
        FileBundle files,
        UnaryOperator<String> parameter,
        String authority,
        CloudValues cloud) {

    /** @param texts the files of the addons directory */
    List<ObjectSet> sets(Map<String, String> texts) {
        var sets = new ArrayList<ObjectSet>();
        var addons = UserAddon.of(manifest, texts);
        if (!addons.isEmpty()) {
            var data = TemplateData.ofAddons(manifest, cloud.ofAddons(manifest));
            addons.forEach(addon -> sets.add(addon(addon, data)));
        }
        var data = TemplateData.ofComponents(manifest);
        for (var component : WantedComponents.of(manifest)) {
            if (addons.stream().map(UserAddon::name).noneMatch(component::isCalled)) {
                sets.add(component(component, data));
            }
        }
        return DefaultClasses.besideAddons(sets);
    }

    private ObjectSet addon(UserAddon addon, TemplateData data) {
        var objects =
                objects(addon.templated() ? rendered(data.addon(addon, inputs(addon.name()::equals))) : addon.files());
        if (CopiedPods.changes(addon)) {
            objects.replaceAll((path, all) ->
                    all.stream().map(new CopiedPods(manifest)::in).toList());
        }
        return new ObjectSet(addon.name(), true, objects);
    }

    private ObjectSet component(Component component, TemplateData data) {
        var objects = objects(rendered(data.component(component, inputs(component::isCalled), cloud.of(component))));
        if (!component.reads().isEmpty()) {
            var pods = new CloudPods(manifest, cloud.code(component));
            objects.replaceAll((path, all) ->
                    all.stream().filter(pods::brings).map(pods::in).toList());
        }
        return new ObjectSet(component.name(), false, objects);
    }

    private TemplateInputs inputs(Predicate<String> called) {
        var secrets = files.templateSecrets();
        var parameters = AddonParameters.of(manifest.addons(), secrets, called);
        secrets.keySet().removeIf(path -> path.startsWith("Params/"));
        return new TemplateInputs(values(parameters), values(secrets), authority);
    }

    private Map<String, String> values(Map<String, String> references) {
        var texts = new TreeMap<>(references);
        texts.replaceAll((key, text) -> parameter.apply(text));
        return texts;
    }

    private Map<String, String> rendered(Templates templates) {
        try {
            return templates.render(engine);
        } catch (BadTemplateException e) {
            throw bad("render the templates of components and addons", e.file(), e);
        }
    }

    private static Map<String, List<KubeObject>> objects(Map<String, String> texts) {
        var objects = new TreeMap<String, List<KubeObject>>();
        texts.forEach((path, text) -> objects.put(path, parsed(path, text)));
        return objects;
    }

    private static List<KubeObject> parsed(String path, String text) {
        try {
            return Manifests.parse(text);
        } catch (BadManifestException e) {
            throw bad("read the manifests of components and addons", path, e);
        }
    }

    private static OperatorException bad(String what, String path, RuntimeException e) {
        return FailureKind.MANIFEST.error(
                what,
                path,
                String.valueOf(e.getMessage()),
                "fix the file or its parameters, then start the run again",
                e);
    }
}
