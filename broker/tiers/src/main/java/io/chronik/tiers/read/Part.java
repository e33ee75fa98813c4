package io.chronik.tiers.read;

import static java.util.Objects.requireNonNull;

import io.chronik.tiers.format.BlockIndex;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A block or the index of a segment object, from the first request for it until it leaves the cache. Guarded by the
/// [BlockCache], but a reader that has pinned a block may use its bytes.
final class Part {
    static final int INDEX = -1;

    final CachedSegment owner;
    final int number;

    /// Completes when asking again has another result. It never fails.
    final CompletableFuture<Void> ready = new CompletableFuture<>();

    byte @Nullable [] bytes;

    /// The download has ended for this part, with or without success.
    boolean settled;

    @Nullable
    String damage;

    /// It is read ahead, and no reader has reached it.
    boolean ahead;

    /// Open slices. Their bytes cannot be freed, so the block stays in the cache.
    int pins;

    /// Pieces of [UnsentSlice]s. They keep the block only until `heldUntilMs`, if others need its room.
    int holds;

    long heldUntilMs;
    long usedMs;
    long protectedUntilMs;

    Part(CachedSegment owner, int number) {
        this.owner = owner;
        this.number = number;
    }

    BlockIndex.Block block() {
        return requireNonNull(owner.index).blocks().get(number);
    }

    int position() {
        return number == INDEX ? owner.segment.dataBytes() : block().position();
    }

    int sizeBytes() {
        return number == INDEX ? owner.segment.indexBytes() : block().sizeBytes();
    }

    ByteBuffer batches() {
        return ByteBuffer.wrap(requireNonNull(bytes)).slice(0, sizeBytes());
    }

    boolean isHeld(long nowMs) {
        return holds > 0 && nowMs < heldUntilMs;
    }

    void detach() {
        owner.parts.remove(number, this);
    }
}
