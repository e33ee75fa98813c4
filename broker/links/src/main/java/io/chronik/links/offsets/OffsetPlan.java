package io.chronik.links.offsets;

import io.chronik.links.mirror.PartitionMirror;
import io.chronik.links.offsets.OffsetCopy.Usage;
import io.chronik.metadata.link.CopiedOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// What one round of a link does to this cluster's group offsets. The caller stores [#copied] first.
public final class OffsetPlan {
    /// @param reached see [OffsetCuts#advance]
    /// @param local the offsets here, of the groups in `source` and `copied`
    /// @param usage a group that it lacks has never been used here
    /// @param copied what the link remembers having copied
    public record Situation(
            SourceOffsets source,
            Map<CopiedOffset.Key, OffsetAndMetadata> reached,
            Map<TopicPartition, MirroredRange> mirrors,
            Map<CopiedOffset.Key, OffsetAndMetadata> local,
            Map<String, Usage> usage,
            Map<CopiedOffset.Key, CopiedOffset> copied,
            Set<Extra> extras) {}

    public enum Extra {
        /// Unchanged offsets are committed again, so that they do not expire before the source's.
        RENEW,
        /// A group whose first offset is held back gets the log start offset. Without one, it could start at the end.
        START_HELD_GROUPS
    }

    public final Map<CopiedOffset.Key, OffsetAndMetadata> commits = new HashMap<>();
    public final Set<CopiedOffset.Key> deletions = new HashSet<>();
    public final Map<CopiedOffset.Key, CopiedOffset> copied;
    /// The groups that keep an offset of their own below the source's.
    public final SortedSet<String> behind = new TreeSet<>();

    private final Situation now;

    public OffsetPlan(Situation now) {
        this.now = now;
        this.copied = new HashMap<>(now.copied);
        Set<CopiedOffset.Key> keys = new HashSet<>(now.source.offsets().keySet());
        keys.addAll(now.copied.keySet());
        for (CopiedOffset.Key key : keys) {
            MirroredRange mirror = now.mirrors.get(new TopicPartition(key.topic(), key.partition()));
            if (mirror != null && mirror.endOffset() >= 0) plan(key, mirror);
        }
    }

    private void plan(CopiedOffset.Key key, MirroredRange mirror) {
        Usage usage = now.usage.getOrDefault(key.group(), Usage.NEVER);
        OffsetAndMetadata here = now.local.get(key);
        OffsetAndMetadata there = now.source.offsets().get(key);
        CopiedOffset last = now.copied.get(key);
        boolean isCopy = OffsetCopy.isCopy(here, last, usage);
        if (usage == Usage.NOW) copied.remove(key);
        if (there == null) {
            if (!now.source.lacks(key)) {
                if (here != null && isCopy)
                    set(
                            key,
                            inRange(
                                    key,
                                    here.offset() > mirror.endOffset() ? atMost(here, mirror.endOffset()) : here,
                                    mirror),
                            here,
                            usage);
            } else if (isCopy && !mirror.isPromoted()) deletions.add(key);
            else copied.remove(key);
            return;
        }
        there = atMost(there, mirror.endOffset());
        if (OffsetCopy.decide(there.offset(), here, last, usage, mirror.isPromoted()) != OffsetCopy.KEEP) {
            OffsetAndMetadata target = target(key, there, here, mirror);
            if (target != null) set(key, target, here, usage);
        } else if (!mirror.isPromoted() && (here == null ? 0 : here.offset()) < there.offset()) behind.add(key.group());
    }

    /// The highest offset up to `there` that skips nothing.
    private @Nullable OffsetAndMetadata target(
            CopiedOffset.Key key, OffsetAndMetadata there, @Nullable OffsetAndMetadata here, MirroredRange mirror) {
        OffsetAndMetadata safe = mirror.kind() == MirroredRange.Kind.FORCED ? null : now.reached.get(key);
        if (safe == null && now.extras.contains(Extra.START_HELD_GROUPS) && mirror.startOffset() >= 0)
            safe = new OffsetAndMetadata(mirror.startOffset());
        if (safe == null || (here != null && here.offset() > safe.offset())) safe = here;
        if (safe == null) return null;
        safe = inRange(key, safe, mirror);
        return safe.offset() >= there.offset() ? there : safe;
    }

    /// Below the log start offset, a consumer could go on at the end. Kafka Streams goes on at the start of a
    /// repartition topic, and a promotion reports what it has missed there.
    private static OffsetAndMetadata inRange(CopiedOffset.Key key, OffsetAndMetadata offset, MirroredRange mirror) {
        return offset.offset() >= mirror.startOffset() || PartitionMirror.isRepartition(key.topic())
                ? offset
                : new OffsetAndMetadata(mirror.startOffset(), offset.metadata());
    }

    private void set(CopiedOffset.Key key, OffsetAndMetadata target, @Nullable OffsetAndMetadata here, Usage usage) {
        long previous = (here == null ? target : here).offset();
        copied.put(key, new CopiedOffset(target.offset(), previous, usage == Usage.EARLIER));
        if (!target.equals(here) || now.extras.contains(Extra.RENEW)) commits.put(key, target);
    }

    private static OffsetAndMetadata atMost(OffsetAndMetadata committed, long offset) {
        return new OffsetAndMetadata(Math.min(committed.offset(), offset), committed.metadata());
    }
}
