package dev.kubeone.transfer.stores;

import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * Adds {@code Content-MD5} to uploads. A bucket with Object Lock retention requires a checksum, and this is the one that
 * every store supports. The body must be repeatable.
 */
final class ContentMd5 implements ExecutionInterceptor {
    @Override
    public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
        if (!(context.request() instanceof PutObjectRequest || context.request() instanceof UploadPartRequest)) {
            return context.httpRequest();
        }
        try (var body = context.requestBody()
                        .orElseThrow()
                        .contentStreamProvider()
                        .newStream();
                var sink = new DigestOutputStream(OutputStream.nullOutputStream(), MessageDigest.getInstance("MD5"))) {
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
