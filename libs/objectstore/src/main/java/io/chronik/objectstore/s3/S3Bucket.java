package io.chronik.objectstore.s3;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.ObjectStore.Entry;
import io.chronik.objectstore.ObjectStore.Listing;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.StoreOptions.Checksum;
import io.chronik.objectstore.StoreUrl;
import io.chronik.objectstore.request.ContentStream;
import io.chronik.objectstore.request.StoreRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/// The blocking requests of an [S3Store]. Each method throws a [StoreFailure] if its request fails.
final class S3Bucket {
    private static final String NOT_S3 = " Check that chronik.storage.s3.endpoint is the address of an S3 API.";

    private final String name;
    private final String keyPrefix;
    private final StoreOptions options;
    private final S3Client client;

    /// Becomes MD5 once the store has rejected CRC-32C and accepted that.
    private volatile Checksum checksum;

    private interface Call<T> {
        T run() throws IOException;
    }

    S3Bucket(StoreUrl.Bucket location, StoreOptions options, StoreRequest first) {
        this.name = location.name();
        this.keyPrefix = location.prefix().isEmpty() ? "" : location.prefix() + "/";
        this.options = options;
        this.checksum = options.checksum();
        this.client = S3Clients.create(options, first);
    }

    /// One PUT, never a multipart upload, so that a crash leaves nothing that a listing does not show.
    void put(StoreRequest request, String key, Content content) {
        Checksum tried = checksum;
        try {
            put(request, key, content, tried);
        } catch (StoreFailure e) {
            if (tried != Checksum.CRC32C || !S3Failures.wantsOtherChecksum(e)) throw e;
            put(request, key, content, Checksum.MD5);
            checksum = Checksum.MD5;
        }
    }

    private void put(StoreRequest request, String key, Content content, Checksum sent) {
        String eTag = call(request, () -> {
            PutObjectRequest.Builder put =
                    PutObjectRequest.builder().bucket(name).key(keyPrefix + key);
            switch (sent) {
                // Object Lock wants the algorithm named. In the request itself, it would make the SDK compute it.
                case CRC32C ->
                    put.checksumCRC32C(base64(ByteBuffer.allocate(4)
                                    .putInt(content.crc32c())
                                    .array()))
                            .overrideConfiguration(more -> more.putHeader("x-amz-sdk-checksum-algorithm", "CRC32C"));
                case MD5 -> put.contentMD5(base64(md5(content, request)));
                case NONE -> {}
            }
            switch (options.encryption()) {
                case AES256 -> put.serverSideEncryption(ServerSideEncryption.AES256);
                case KMS ->
                    put.serverSideEncryption(ServerSideEncryption.AWS_KMS)
                            .ssekmsKeyId(options.kmsKeyId().orElse(null));
                case NONE -> {}
            }
            // The transport streams the content. If the SDK had it, it would hash it for an http:// endpoint.
            RequestBody placeholder = RequestBody.fromContentProvider(
                    InputStream::nullInputStream, content.sizeBytes(), "application/octet-stream");
            return ScopedValue.where(HttpTransport.CONTENT, content)
                    .call(() -> Objects.toString(
                            client.putObject(put.build(), placeholder).eTag(), ""));
        });
        if (eTag.isEmpty())
            throw request.failure(
                    Kind.SERVER_ERROR, "the response has no ETag, so the object may not be stored." + NOT_S3, null);
    }

    byte[] get(StoreRequest request, String key) {
        return call(request, () -> {
            try (ResponseInputStream<GetObjectResponse> in = open(key, null)) {
                Long sizeBytes = in.response().contentLength();
                if (sizeBytes == null || in.response().eTag() == null) {
                    throw request.failure(
                            Kind.SERVER_ERROR, "the response has no Content-Length or no ETag." + NOT_S3, null);
                }
                return request.read(in, sizeBytes);
            }
        });
    }

    void read(StoreRequest request, String key, long position, int[] partSizes, ObjectStore.PartSink sink) {
        long sizeBytes = Arrays.stream(partSizes).asLongStream().sum();
        call(request, () -> {
            // HTTP has no empty range.
            if (sizeBytes == 0) {
                request.readParts(InputStream.nullInputStream(), partSizes, sink);
                return true;
            }
            try (ResponseInputStream<GetObjectResponse> in =
                    open(key, "bytes=" + position + "-" + (position + sizeBytes - 1))) {
                checkRange(request, in.response(), position, sizeBytes);
                request.readParts(in, partSizes, sink);
                return true;
            }
        });
    }

    Listing list(StoreRequest request, String prefix, String continuation) {
        // Directory buckets reject a prefix that ends within a name, and SeaweedFS skips keys after it.
        String directory = keyPrefix + prefix.substring(0, prefix.lastIndexOf('/') + 1);
        ListObjectsV2Request.Builder list =
                ListObjectsV2Request.builder().bucket(name).prefix(directory).maxKeys(1000);
        if (!continuation.isEmpty()) list.continuationToken(continuation);
        // A page may be empty although more follow.
        while (true) {
            ListObjectsV2Response page = call(request, () -> client.listObjectsV2(list.build()));
            if (page.isTruncated() == null)
                throw request.failure(Kind.SERVER_ERROR, "the response is not a listing." + NOT_S3, null);
            List<Entry> entries = new ArrayList<>();
            for (S3Object object : page.contents()) {
                String key = object.key();
                if (key == null || object.size() == null || !key.startsWith(directory)) {
                    throw request.failure(
                            Kind.SERVER_ERROR, "the listing has an entry that was not asked for." + NOT_S3, null);
                }
                // Consoles create such keys for folders.
                if (key.endsWith("/") || !key.startsWith(keyPrefix + prefix)) continue;
                long modifiedMs = object.lastModified() == null
                        ? -1
                        : object.lastModified().toEpochMilli();
                entries.add(new Entry(key.substring(keyPrefix.length()), object.size(), modifiedMs));
            }
            if (!page.isTruncated()) return new Listing(List.copyOf(entries), "");
            String next = Objects.toString(page.nextContinuationToken(), "");
            if (next.isEmpty()) {
                throw request.failure(
                        Kind.SERVER_ERROR, "the listing is incomplete and has no continuation token.", null);
            }
            if (!entries.isEmpty()) return new Listing(List.copyOf(entries), next);
            list.continuationToken(next);
        }
    }

    void delete(StoreRequest request, String key) {
        try {
            call(
                    request,
                    () -> client.deleteObject(delete -> delete.bucket(name).key(keyPrefix + key)));
        } catch (StoreFailure e) {
            // Unlike Amazon S3, some stores report it.
            if (e.kind() != Kind.NO_SUCH_OBJECT) throw e;
        }
    }

    void close() {
        client.close();
    }

    private <T> T call(StoreRequest request, Call<T> call) {
        try {
            return ScopedValue.where(HttpTransport.REQUEST, request).call(call::run);
        } catch (IOException | UncheckedIOException | SdkException e) {
            throw S3Failures.explain(request, e, options);
        }
    }

    private ResponseInputStream<GetObjectResponse> open(String key, @Nullable String range) {
        GetObjectRequest get = GetObjectRequest.builder()
                .bucket(name)
                .key(keyPrefix + key)
                .range(range)
                .build();
        // Zero turns off the SDK's timer for unread responses, and its thread.
        return client.getObject(get, ResponseTransformer.toInputStream(Duration.ZERO));
    }

    private static void checkRange(StoreRequest request, GetObjectResponse response, long position, long sizeBytes) {
        String range = response.contentRange();
        Long length = response.contentLength();
        boolean asRequested = range == null
                ? position == 0 && length != null && length <= sizeBytes
                : range.startsWith("bytes " + position + "-");
        if (!asRequested) {
            throw request.failure(
                    Kind.SERVER_ERROR,
                    "the store ignored the Range header. Use a store that serves ranges, and no proxy that removes the header.",
                    null);
        }
        if (length != null && length < sizeBytes) {
            throw request.failure(
                    Kind.DAMAGED_OBJECT,
                    "the object has " + (position + length) + " bytes, but should have at least "
                            + (position + sizeBytes) + ".",
                    null);
        }
    }

    private static byte[] md5(Content content, StoreRequest request) throws IOException {
        try (InputStream in = new ContentStream(content, request)) {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw request.failure(Kind.CONTENT, "this JVM has no MD5. Choose another chronik.storage.s3.checksum.", e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
