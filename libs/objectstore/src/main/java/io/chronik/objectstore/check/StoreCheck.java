package io.chronik.objectstore.check;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Writes, reads, lists and deletes one object below `checks/`, and touches nothing else. Blocks.
public final class StoreCheck {
    private static final int OBJECT_BYTES = 2 << 20;

    /// @param kind null if the step has passed, like `problem`
    public record Step(
            String name,
            long elapsedMs,
            @Nullable Kind kind,
            @Nullable String problem) {
        public boolean passed() {
            return kind == null;
        }
    }

    private final ObjectStore store;
    private final Consumer<Step> report;
    private final String key;
    private final byte[] bytes = new byte[OBJECT_BYTES];

    /// @param report told of each step when it ends
    public StoreCheck(ObjectStore store, RandomGenerator random, Consumer<Step> report) {
        this.store = store;
        this.report = report;
        this.key = "checks/" + HexFormat.of().toHexDigits(random.nextLong());
        random.nextBytes(bytes);
    }

    /// Whether all steps have passed. Steps that depend on a failed one are left out.
    public boolean run() {
        // First, because a store may reject a large upload by closing the connection, without a reason.
        Step connected = step("connect", () -> store.list("checks/", "").join());
        if (!connected.passed() && connected.kind() != Kind.ACCESS_DENIED) return false;
        if (!step("write", this::write).passed()) return false;
        List<Step> steps = List.of(
                connected,
                step(
                        "read",
                        () -> expect(
                                Arrays.equals(store.get(key).join(), bytes),
                                "The store returned other bytes than were written.")),
                step("read a range", this::readRange),
                step(
                        "list",
                        () -> expect(
                                isListed(),
                                "An object is not listed right after it was written. Chronik needs consistent listings.")),
                step("delete", this::delete));
        return steps.stream().allMatch(Step::passed);
    }

    private void write() {
        store.put(key, Content.of(new byte[1])).join();
        try {
            store.put(key, Content.of(bytes)).join();
        } catch (CompletionException e) {
            store.delete(key).handle((_, _) -> true).join();
            throw e;
        }
    }

    private void readRange() {
        int position = OBJECT_BYTES / 2 + 1;
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        store.read(key, position, new int[] {1000, 24}, (_, part) -> parts.writeBytes(part))
                .join();
        expect(
                Arrays.equals(parts.toByteArray(), Arrays.copyOfRange(bytes, position, position + 1024)),
                "The store returned other bytes than those of the range.");
    }

    private void delete() {
        store.delete(key).join();
        expect(store.find(key).join().isEmpty(), "An object can still be read after it was deleted.");
    }

    private boolean isListed() {
        return store.listAll(key).join().stream()
                .anyMatch(entry -> entry.key().equals(key) && entry.sizeBytes() == OBJECT_BYTES);
    }

    private static void expect(boolean condition, String problem) {
        if (!condition) throw new StoreFailure(Kind.SERVER_ERROR, problem);
    }

    private Step step(String name, Runnable action) {
        long startNs = System.nanoTime();
        StoreFailure failure = null;
        try {
            action.run();
        } catch (CompletionException | StoreFailure e) {
            failure = StoreFailure.in(e).orElseThrow(() -> e);
        }
        long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        Step step = failure == null
                ? new Step(name, elapsedMs, null, null)
                : new Step(name, elapsedMs, failure.kind(), failure.getMessage());
        report.accept(step);
        return step;
    }
}
