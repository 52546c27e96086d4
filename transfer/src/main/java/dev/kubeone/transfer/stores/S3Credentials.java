package dev.kubeone.transfer.stores;

import dev.kubeone.transfer.http.Http;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;

/**
 * Uses the first configured source of AWS credentials, in the order of the SDK's default chain. That chain continues
 * when a source fails, so a rejected web identity would silently become the role of the machine.
 */
final class S3Credentials implements AwsCredentialsProvider {
    private static final Pattern OF_CREDENTIALS = Pattern.compile(
            "aws_access_key_id|role_arn|web_identity_token_file|credential_process|login_session|sso_.*");

    private @Nullable Source source;

    private record Source(String name, AwsCredentialsProvider provider) {}

    /** Thrown if the source provides no credentials. The message names it. */
    static final class UnavailableException extends SdkClientException {
        private static final long serialVersionUID = 1;

        UnavailableException(String source, RuntimeException cause) {
            super(builder()
                    .message(source + " failed: " + Http.untrusted(cause).orElseGet(cause::getMessage))
                    .cause(cause));
        }
    }

    @Override
    public AwsCredentials resolveCredentials() {
        var name = "reading the AWS configuration";
        try {
            var chosen = source();
            name = chosen.name();
            return chosen.provider().resolveCredentials();
        } catch (RuntimeException e) {
            forget();
            throw new UnavailableException(name, e);
        }
    }

    /** Lets a retry find a profile that was corrected in the meantime. */
    private synchronized void forget() {
        source = null;
    }

    private synchronized Source source() {
        if (source == null) {
            AwsHttp.install();
            source = configured();
        }
        return source;
    }

    private static Source configured() {
        if (System.getProperty(SdkSystemSetting.AWS_ACCESS_KEY_ID.property()) != null) {
            return new Source("the JVM option aws.accessKeyId", SystemPropertyCredentialsProvider.create());
        }
        if (isSet(SdkSystemSetting.AWS_ACCESS_KEY_ID)) {
            return new Source("AWS_ACCESS_KEY_ID", EnvironmentVariableCredentialsProvider.create());
        }
        if (isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return new Source(
                    "the web identity of AWS_WEB_IDENTITY_TOKEN_FILE",
                    WebIdentityTokenFileCredentialsProvider.create());
        }
        var name = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
        var hasCredentials = ProfileFile.defaultProfileFile()
                .profile(name)
                .map(profile -> profile.properties().keySet().stream().anyMatch(OF_CREDENTIALS.asMatchPredicate()));
        // A profile that is named but missing is an error too.
        if (hasCredentials.orElse(!name.isBlank() && !name.equals("default"))) {
            return new Source("the AWS profile " + name, ProfileCredentialsProvider.create());
        }
        if (isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)
                || isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI)) {
            return new Source("the container's credentials endpoint", ContainerCredentialsProvider.create());
        }
        return new Source("none are configured, and the instance role", InstanceProfileCredentialsProvider.create());
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return setting.getStringValue().filter(value -> !value.isBlank()).isPresent();
    }
}
