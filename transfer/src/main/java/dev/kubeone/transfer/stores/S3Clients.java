package dev.kubeone.transfer.stores;

import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** Creates clients that work with any S3-compatible store and have bounded timeouts. */
final class S3Clients {
    /** Uploading one part at 1 Mbit/s takes slightly more than two minutes. */
    private static final Duration ATTEMPT = Duration.ofMinutes(4);

    private static final Duration CALL = Duration.ofMinutes(10);
    private static final int ATTEMPTS = 5;

    private S3Clients() {}

    static S3Client open(S3Options options, AwsCredentialsProvider credentials) {
        AwsHttp.install();
        var builder = S3Client.builder()
                .credentialsProvider(credentials)
                .forcePathStyle(options.pathStyle())
                .overrideConfiguration(configuration -> configuration
                        .addExecutionInterceptor(new ContentMd5())
                        .apiCallAttemptTimeout(ATTEMPT)
                        .apiCallTimeout(CALL)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .build()))
                // Older stores do not support checksum trailers. Uploads have Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(
                        S3Configuration.builder().chunkedEncodingEnabled(false).build());
        options.endpoint()
                .ifPresent(address -> builder.endpointOverride(address).region(ownRegion()));
        return builder.build();
    }

    /** Non-AWS stores rarely use the region, but request signing requires one. Instance metadata is not queried. */
    private static Region ownRegion() {
        AwsRegionProvider configured =
                new AwsRegionProviderChain(new SystemSettingsRegionProvider(), new AwsProfileRegionProvider());
        try {
            return configured.getRegion();
        } catch (SdkClientException e) {
            return Region.US_EAST_1; // no region is configured
        }
    }

    /**
     * Adds {@code Content-MD5} to uploads. A bucket with Object Lock retention requires a checksum, and this is the one that
     * every store supports. The body must be repeatable.
     */
    static final class ContentMd5 implements ExecutionInterceptor {
        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            if (!(context.request() instanceof PutObjectRequest || context.request() instanceof UploadPartRequest)) {
                return context.httpRequest();
            }
            try (var body = context.requestBody()
                            .orElseThrow()
                            .contentStreamProvider()
                            .newStream();
                    var sink =
                            new DigestOutputStream(OutputStream.nullOutputStream(), MessageDigest.getInstance("MD5"))) {
                body.transferTo(sink);
                return context.httpRequest().toBuilder()
                        .putHeader(
                                "Content-MD5",
                                Base64.getEncoder()
                                        .encodeToString(sink.getMessageDigest().digest()))
                        .build();
            } catch (IOException | NoSuchAlgorithmException e) {
                throw SdkClientException.create("could not compute the upload's checksum: " + e.getMessage(), e);
            }
        }
    }
}
