package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.catalog.templates.BadTemplateException;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.manifests.gotemplate.Vocabulary;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.templates.CloudData;
import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.manifests.templates.TemplateInputs;
import dev.kubeone.manifests.templates.Templates;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Templates of addons see the data, types and functions that they see in KubeOne. */
class KubeoneTemplatesTest {
    private static final String AWS = "cloudProvider: {aws: {}, external: true}\n";
    private static final String NONE = "cloudProvider: {none: {}}\n";

    /** Without components that the tests do not need. */
    static KubeOneCluster manifest(String rest) {
        var reading = ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                controlPlane:
                  hosts: [{publicAddress: 192.0.2.5, hostname: cp-1, sshUsername: op}]
                staticWorkers:
                  hosts: [{publicAddress: 192.0.2.6, sshUsername: op}]
                addons: {path: ./addons, addons: [{name: web, params: {size: big}}]}
                """ + rest).read();
        assertThat(reading.problems()).isEmpty();
        return reading.manifest();
    }

    private static Templates templates(String manifest, String text) {
        var cluster = manifest(manifest);
        return TemplateData.ofAddons(cluster, CloudData.hidden(cluster, "sealed"))
                .addon(
                        new UserAddon("web", Map.of("web/a.yaml", text), true),
                        new TemplateInputs(Map.of("size", "big"), Map.of("Environment/TIER", "gold"), "ca"));
    }

    private static String render(String manifest, String text) {
        return templates(manifest, text).render(new HelmTemplates()).get("web/a.yaml");
    }

    /** Each line of the table is a template, " => " and its output. */
    private static void assertRenders(String manifest, String table) {
        var rows = table.lines().map(line -> line.split(" => ", -1)).toList();
        assertThat(render(manifest, rows.stream().map(row -> row[0]).collect(Collectors.joining("\n")))
                        .lines())
                .containsExactlyElementsOf(rows.stream().map(row -> row[1]).toList());
    }

    @Test
    void loopsAreBoundedAndOtherwiseUnchanged() {
        assertRenders(NONE, """
                {{ range $n := until 3 -}} {{ $n }} {{- end }}. => 012.
                {{ range list }}some{{ else }}none{{ end }} => none
                {{ define "x" -}} {{ range until . }}x{{ end }} {{- end }}{{ template "x" 2 }} => xx
                {{ block "y" 2 }}{{ range until . }}{{ if . }}{{ break }}{{ end }}y{{ end }}{{ end }} => y
                """);

        assertThatThrownBy(
                        () -> render(NONE, "a: 1\n{{ range until 100000 }}{{ range until 100000 }}#{{ end }}{{ end }}"))
                .hasMessageContaining("line 2: the loops take more than 100,000 iterations");
        assertThatThrownBy(() -> render(NONE, "{{ until 10000000000 | len }}"))
                .hasMessageContaining("more than 100,000 iterations");
    }

    @Test
    void presentSectionsAreTrueAndAbsentOnesAreNil() {
        assertRenders(AWS, """
                {{ if .Config.CloudProvider.AWS }}on-aws{{ else }}elsewhere{{ end }} => on-aws
                {{ with .Config.CloudProvider.None }}none{{ else }}cloud{{ end }} => cloud
                {{ $p := .Config.CloudProvider }}{{ empty $p.AWS }} {{ eq $p.GCE nil }} => false true
                {{ if .Config.RegistryConfiguration }}set{{ else }}nil{{ end }} => nil
                {{ with .Config.Features.OpenIDConnect }}set{{ else }}nil{{ end }} => nil
                {{ .Config.Features.OpenIDConnect.Enable }} => false
                {{ if .Config.Proxy }}struct{{ end }} => struct
                {{ if .Config.ContainerRuntime.Containerd.DeviceOwnershipFromSecurityContext }}pointer{{ end }} => pointer
                {{ .Config.KubeletConfig.MaxPods }} {{ .Config.KubeletConfig.MaxPods | default 110 }} => <nil> 110
                """);
        assertRenders(NONE, "{{ if .Config.CloudProvider.None }}none{{ end }} => none");
    }

    @Test
    void wholeNumbersAreIntegers() {
        assertRenders(NONE + "kubeletConfig: {podPidsLimit: 4194304, imageMinimumGCAge: 90m}\n", """
                {{ eq .Config.APIEndpoint.Port 6443 }} => true
                {{ printf "%s:%d" .Config.APIEndpoint.Host .Config.APIEndpoint.Port }} => 192.0.2.5:6443
                {{ .Config.KubeletConfig.PodPidsLimit }} => 4194304
                {{ range .Config.StaticWorkers.Hosts }}{{ .ID }} {{ gt .SSHPort 21 }}{{ end }} => 1 true
                {{ with .Config.KubeletConfig }}{{ .ImageMinimumGCAge }} {{ .ImageMaximumGCAge.Duration }}{{ end }} => 1h30m0s 0s
                """);
    }

    @Test
    void configHasItsMethods() {
        assertRenders(NONE, """
                {{ .Config.Leader.Hostname }} {{ len .Config.Followers }} => cp-1 0
                {{ .Config.IsManagedNode "cp-1" }} {{ "other" | .Config.IsManagedNode }} => true false
                {{ .Config.Versions.KubernetesMajorMinorVersion }} => v1.34
                {{ .Config.ContainerRuntime }} {{ .Config.ContainerRuntime.CRISocket }} => containerd /run/containerd/containerd.sock
                {{ with .Config.ClusterNetwork }}{{ .IPFamily.IsDualstack }} {{ .NthServiceSubnetIP 300 }}{{ end }} => false 10.96.1.44
                {{ .Config.RegistryConfiguration.ImageRegistry "a.example" }} => a.example
                [{{ .Config.RegistryConfiguration.InsecureRegistryAddress }}] => []
                {{ range .Config.Addons.DeclaredAddonsOnly }}{{ .Name }}{{ end }} => web
                """);
    }

    @Test
    void imagesAndResourcesHaveKubeonesNames() {
        assertRenders(NONE + "registryConfiguration: {overwriteRegistry: r.example}\n", """
                {{ .InternalImages.Get "Flannel" }} => r.example/flannel/flannel:v0.24.4
                {{ with $.InternalImages }}{{ print "Cluster" "Autoscaler" | .Get }}{{ end }} => r.example/autoscaling/cluster-autoscaler:v1.34.3
                {{ .InternalImages.Get "PauseImage" }} => r.example/pause:3.10.1
                {{ .Resources.CiliumNodeLocalDNSVirtualIP }} => 169.254.20.10,10.96.0.10
                {{ index .Resources "CABundleSSLCertFilePath" }} => /etc/kubeone/certs/ca-certificates.crt
                {{ .DeployCSIAddon }} {{ .CCMClusterName }} {{ .CalicoIptablesBackend }} => false demo Auto
                """);
        var noCache = NONE + "features: {nodeLocalDNS: {deploy: false}}\n";
        assertRenders(NONE, "{{ .Resources.ClusterDNS }} => 169.254.20.10");
        assertRenders(noCache, "{{ .Resources.ClusterDNS }} => 10.96.0.10");
        assertRenders(
                noCache + "clusterNetwork: {clusterDNS: [10.0.0.1, 10.0.0.2]}\n",
                "{{ .Resources.ClusterDNS }} => 10.0.0.1,10.0.0.2");
    }

    @Test
    void functionsBehaveAsInSprig() {
        assertRenders(NONE, """
                {{ toJson .Config.APIEndpoint }} => {"host":"192.0.2.5","port":6443}
                {{ dict "v" (list 1 .Config.Versions) "t" "<" | toJson }} => {"t":"\\u003c","v":[1,{"kubernetes":"1.34.4"}]}
                {{ fromJson "[1,2]" | len }} => 2
                [{{ index .Params "unset" | b64enc }}] {{ .Params.size }} => [] big
                {{ env "TIER" }}[{{ env "UNSET" }}] => gold[]
                {{ EquinixMetalSecret "a" "b" }} => {"apiKey":"a","projectID":"b"}
                {{/* Registry */}}{{ "}} Registry" }} {{- " x" -}} ! => }} Registry x!
                """);
    }

    @Test
    void theEngineHasEveryListedFunction() {
        assertThat(render(
                        NONE,
                        "{{ if false }}{{ print " + String.join(" ", Vocabulary.OF_ENGINE) + " }}{{ end }}parsed"))
                .isEqualTo("parsed");
    }

    @Test
    void branchesThatAreNotTakenCauseNoError() {
        assertRenders(NONE, """
                {{ if .CSIMigration }}{{ .Certificates.CSIMigrationWebhookKey }}{{ else }}a{{ end }} => a
                {{ if eq .Params.size "small" }}{{ .Config.Nothing }}{{ else if true }}b{{ end }} => b
                {{ with .Config.CloudProvider }}{{ if and .Hetzner .Hetzner.NetworkID }}{{ else }}c{{ end }}{{ end }} => c
                {{ range .Config.StaticWorkers.Hosts }}{{ .Hostname | default .PublicAddress }}{{ end }} => 192.0.2.6
                """);
        assertRenders(NONE, "{{ $_ := set .Params `k` `d` }}{{ if .Params.k }}{{ Registry .Params.k }}{{ end }} => d");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            {{ .Config.ClusterNetwork.PodSubnt }} => .Config.ClusterNetwork.PodSubnt does not exist. Did you mean PodSubnet?
            {{ .Values.a }} => .Values does not exist
            {{ if .Config.CloudProvider.Aws }}{{ end }} => Did you mean AWS?
            {{ range .Config.ControlPlane.Hosts }}{{ .Address }}{{ end }} => .Address does not exist
            {{ $n := .Config.ClusterNetwork }}{{ $n.Subnet }} => $n.Subnet does not exist
            {{ (first .Config.ControlPlane.Hosts).Nam }} => .Nam does not exist
            {{ define "t" }}{{ .root.Config.Nam }}{{ end }}{{ template "t" (dict "root" $) }} => Did you mean Name?
            {{ .InternalImages.Get "Flanel" }} => "Flanel" is not an image that KubeOne names. Did you mean Flannel?
            {{ .Resources.NodeLocalDNS }} => .Resources.NodeLocalDNS does not exist
            {{ .Credentials.HCLOUD_TOKN }} => Did you mean HCLOUD_TOKEN?
            {{ .Certificates.MetricsServerCert | b64enc }} => .Certificates.MetricsServerCert is not available
            {{ index .Certificates "MetricsServerKey" }} => "MetricsServerKey" is not available
            {{ .Config.CloudProvider.Hetzner.NetworkID }} => .Config.CloudProvider.Hetzner is not set
            {{ range .Config.StaticWorkers.Hosts }}{{ .Hostname }}{{ end }} => Set staticWorkers.hosts[].hostname
            {{ .Config.Versions }} => is a section and cannot be printed
            {{ getHostByName "a" }} => getHostByName is not supported
            {{ if false }}{{ b64encode "a" }}{{ end }} => function "b64encode" is not defined
            {{ if true }} => if has no matching {{ end }}
            {{ print (1 }} => ( is not closed
            {{ .Config => {{ is not closed
            """)
    void mistakesAreFoundWithoutRendering(String template, String message) {
        assertThat(templates(NONE, "a: 1\nb: " + template)
                        .files()
                        .get("web/a.yaml")
                        .problems())
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.text()).startsWith("line 2: ").contains(message));
    }

    @Test
    void computedMistakesFailWithFileAndLine() {
        assertFails("\n{{ .InternalImages.Get (upper \"a\") }}", "line 2: .InternalImages has no image named \"A\"");
        assertFails("\n\n{{ fail (printf \"%d\" .Config.APIEndpoint.Port) }}", "line 3: 6443");
        assertFails("{{ env (upper \"a\") }}", "line 1: env requires the name of the variable in quotes");
    }

    private static void assertFails(String template, String message) {
        assertThatThrownBy(() -> render(NONE, template))
                .isInstanceOfSatisfying(
                        BadTemplateException.class, e -> assertThat(e.file()).isEqualTo("web/a.yaml"))
                .hasMessage(message);
    }
}
