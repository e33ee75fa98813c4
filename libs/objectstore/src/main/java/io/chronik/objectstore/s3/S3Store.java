package io.chronik.objectstore.s3;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.StoreUrl;
import io.chronik.objectstore.request.Requests;
import io.chronik.objectstore.request.StoreRequest;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A prefix of an S3 bucket. This class names no type of the AWS SDK, so that the SDK is loaded by the first request,
/// on that request's thread.
public final class S3Store implements ObjectStore {
    static final int MAX_CONNECTIONS = 256;

    private final StoreUrl.Bucket location;
    private final StoreOptions options;
    private final Requests requests;
    private @Nullable S3Bucket bucket;
    private volatile boolean closed;

    public S3Store(StoreUrl.Bucket location, StoreOptions options) {
        this.location = location;
        this.options = options;
        this.requests = new Requests(
                MAX_CONNECTIONS,
                options.timeout(),
                "Check the store and the network to it, or raise chronik.storage.timeout.ms.");
    }

    @Override
    public String url() {
        return location.toString();
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return requests.execute(
                describe("write", key), request -> bucket(request).put(request, key, content));
    }

    @Override
    public CompletableFuture<byte[]> get(String key) {
        return requests.submit(describe("read", key), request -> bucket(request).get(request, key));
    }

    @Override
    public CompletableFuture<Void> read(String key, long position, int[] partSizes, PartSink sink) {
        return requests.execute(
                describe("read", key), request -> bucket(request).read(request, key, position, partSizes, sink));
    }

    @Override
    public CompletableFuture<Listing> list(String prefix, String continuation) {
        return requests.submit(
                describe("list", prefix), request -> bucket(request).list(request, prefix, continuation));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return requests.execute(
                describe("delete", key), request -> bucket(request).delete(request, key));
    }

    @Override
    public void close() {
        closed = true;
        requests.close();
        // A credentials provider may wait for its own requests.
        Thread.ofVirtual().name("object-store-close").start(this::closeBucket);
    }

    private String describe(String verb, String key) {
        return verb + " " + location + "/" + key;
    }

    private synchronized S3Bucket bucket(StoreRequest request) {
        if (closed) throw request.failure(StoreFailure.Kind.UNREACHABLE, "the store is closed.", null);
        if (bucket == null) bucket = new S3Bucket(location, options, request);
        return bucket;
    }

    private synchronized void closeBucket() {
        if (bucket != null) bucket.close();
    }
}
