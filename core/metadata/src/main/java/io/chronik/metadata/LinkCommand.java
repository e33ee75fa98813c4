package io.chronik.metadata;

import io.chronik.base.Cap;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.SharedAccess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/// Changes to cluster links and their mirror topics. All require at least [MetadataVersions#OPERATIONS].
public sealed interface LinkCommand extends Command {
    /// Creates a link, or replaces its definition.
    record SetLink(Link link) implements LinkCommand {}

    /// Removes a link with its [Mirror] records. The topics, ACLs and quotas that it copied stay.
    record RemoveLink(String name) implements LinkCommand {}

    /// Marks a topic as a mirror, or changes its state.
    record SetMirror(Mirror mirror) implements LinkCommand {}

    record SetLinkProblems(String link, List<LinkSync.Problem> problems) implements LinkCommand {
        public SetLinkProblems {
            problems = List.copyOf(problems);
        }
    }

    /// Records that a link has added these ACLs.
    record TrackLinkAcls(String link, List<AclBinding> acls) implements LinkCommand {
        public TrackLinkAcls {
            acls = List.copyOf(acls);
        }
    }

    record UntrackLinkAcls(String link, List<AclBinding> acls) implements LinkCommand {
        public UntrackLinkAcls {
            acls = List.copyOf(acls);
        }
    }

    /// Records or [forgets][CopiedOffset#FORGOTTEN] copied offsets, by partition.
    record TrackLinkOffsets(String link, String group, String topic, SortedMap<Integer, CopiedOffset> offsets)
            implements LinkCommand {
        private static final int MAX_PARTITIONS = 500;

        public TrackLinkOffsets {
            offsets = Collections.unmodifiableSortedMap(new TreeMap<>(offsets));
        }

        /// The commands for all of `offsets`, in an order that depends only on their content.
        public static List<Command> of(String link, Map<CopiedOffset.Key, CopiedOffset> offsets) {
            SortedMap<CopiedOffset.Key, SortedMap<Integer, CopiedOffset>> parts =
                    new TreeMap<>(Comparator.comparing(CopiedOffset.Key::group)
                            .thenComparing(CopiedOffset.Key::topic)
                            .thenComparingInt(CopiedOffset.Key::partition));
            offsets.forEach((key, offset) -> parts.computeIfAbsent(
                            new CopiedOffset.Key(key.group(), key.topic(), key.partition() / MAX_PARTITIONS),
                            _ -> new TreeMap<>())
                    .put(key.partition(), offset));
            List<Command> commands = new ArrayList<>();
            parts.forEach((key, part) -> commands.add(new TrackLinkOffsets(link, key.group(), key.topic(), part)));
            return commands;
        }
    }

    /// A mirror partition copies gaps below `endOffset`, which may have held tombstones, and must then be compared with
    /// its source. 0 means that no comparison is due.
    record SetMirrorGaps(Uuid topicId, int partition, long endOffset) implements LinkCommand {}

    /// Changes entries of the [SharedAccess] with the cluster `clusterId`.
    record TrackAccess(String clusterId, AccessOrigin origin, List<AccessEntry> entries) implements LinkCommand {
        private static final Cap MAX_ENTRIES = Cap.of("metadata.access-per-command", 1_000, 1);

        public TrackAccess {
            entries = List.copyOf(entries);
        }

        /// The commands for all of `entries`, in an order that depends only on their content.
        public static List<Command> of(String clusterId, Map<AccessEntry, AccessOrigin> entries) {
            Map<AccessOrigin, List<AccessEntry>> byOrigin =
                    new TreeMap<>(Comparator.comparing(AccessOrigin::kind).thenComparing(AccessOrigin::clusterId));
            entries.forEach((entry, origin) ->
                    byOrigin.computeIfAbsent(origin, _ -> new ArrayList<>()).add(entry));
            List<Command> commands = new ArrayList<>();
            byOrigin.forEach((origin, all) -> MAX_ENTRIES
                    .split(all.stream().sorted().toList())
                    .forEach(part -> commands.add(new TrackAccess(clusterId, origin, part))));
            return commands;
        }
    }

    record SetAccessTerm(String clusterId, SharedAccess.Term term) implements LinkCommand {}

    /// Records all quota values that a link has set for `entity`.
    record TrackLinkQuotas(String link, ClientQuotaEntity entity, SortedMap<String, Double> values)
            implements LinkCommand {
        public TrackLinkQuotas {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }
    }
}
