package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.FILE_MODE;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;

/**
 * A file on hosts. At most one of {@code source}, {@code content} and {@code secret} is set; without any, the file is empty.
 *
 * @param path Absolute path on the hosts, without spaces or backslashes.
 * @param source File with the content, relative to the manifest.
 * @param content The content itself, which may be empty.
 * @param secret The content of a file that must stay out of histories and logs.
 * @param mode Permissions of the file, whose owner is root.
 * @param hosts Where to write the file: {@code controlPlane}, {@code workers}, hostnames or addresses.
 */
@Block("file")
public record CustomFile(
        @Field(required = true, like = "/etc/audit/policy.yaml")
        String path,

        @Field(like = "files/policy.yaml") String source,
        @Field(as = Form.LINES) String content,

        @Field(as = Form.SECRET_FILE, like = "beside:files/webhook.conf")
        String secret,

        @Field(is = FILE_MODE, shown = "`0644`, or `0600` for a secret", like = "\"0640\"")
        String mode,

        @Field(shown = "all hosts", like = "[controlPlane]") List<String> hosts) {
    /** In bytes. A script gets the content as a variable, which Linux limits to 128 KiB. */
    public static final int LARGEST = InputLimit.HOST_FILE.most();

    public static final String CONTROL_PLANE = "controlPlane";
    public static final String WORKERS = "workers";

    public CustomFile {
        hosts = List.copyOf(hosts);
    }

    /** Returns the mode as three octal digits. */
    public String permissions() {
        return mode.isEmpty() ? (secret.isEmpty() ? "644" : "600") : mode.substring(mode.length() - 3);
    }

    public boolean belongsOn(HostConfig host, boolean controlPlane) {
        return hosts.isEmpty()
                || hosts.contains(controlPlane ? CONTROL_PLANE : WORKERS)
                || hosts.stream().anyMatch(host::isCalled);
    }

    public CustomFile withContent(String other) {
        return new CustomFile(path, source, other, secret, mode, hosts);
    }
}
