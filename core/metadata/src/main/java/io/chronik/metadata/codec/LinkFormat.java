package io.chronik.metadata.codec;

import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.link.AccessEntry;
import io.chronik.metadata.link.AccessOrigin;
import io.chronik.metadata.link.CopiedOffset;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.metadata.security.SecretBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The fields of each [LinkCommand] on disk.
final class LinkFormat {
    private LinkFormat() {}

    static void write(FieldWriter out, LinkCommand command) {
        switch (command) {
            case LinkCommand.SetLink(Link link) -> writeLink(out, link);
            case LinkCommand.RemoveLink(String name) -> out.string("name", name);
            case LinkCommand.SetMirror(Mirror mirror) -> writeMirror(out, mirror);
            case LinkCommand.SetMirrorGaps set -> {
                out.uuid("topicId", set.topicId());
                out.number("partition", set.partition());
                out.number("endOffset", set.endOffset());
            }
            case LinkCommand.SetLinkProblems set -> {
                out.string("link", set.link());
                out.objects("problems", set.problems(), (one, problem) -> {
                    one.string("topic", problem.topic());
                    one.string("text", problem.text());
                });
            }
            case LinkCommand.TrackLinkAcls add -> {
                out.string("link", add.link());
                out.objects("acls", add.acls(), SecurityFormat::writeAcl);
            }
            case LinkCommand.UntrackLinkAcls remove -> {
                out.string("link", remove.link());
                out.objects("acls", remove.acls(), SecurityFormat::writeAcl);
            }
            case LinkCommand.TrackLinkOffsets set -> writeOffsets(out, set);
            case LinkCommand.TrackAccess set -> {
                out.string("cluster", set.clusterId());
                out.string("kind", set.origin().kind().name());
                out.string("origin", set.origin().clusterId());
                out.objects("entries", set.entries(), LinkFormat::writeEntry);
            }
            case LinkCommand.SetAccessTerm set -> {
                out.string("cluster", set.clusterId());
                out.uuid("linkId", set.term().linkId());
                out.flag("promoted", set.term().wasPromoted());
                out.uuid("adoptedId", set.term().adoptedId());
            }
            case LinkCommand.TrackLinkQuotas set -> {
                out.string("link", set.link());
                SecurityFormat.writeEntity(out, set.entity());
                out.decimals("values", set.values());
            }
        }
    }

    /// Null if `type` is not a command of this family.
    static @Nullable LinkCommand read(String type, FieldReader in) {
        return switch (type) {
            case "SetLink" -> new LinkCommand.SetLink(readLink(in));
            case "RemoveLink" -> new LinkCommand.RemoveLink(in.string("name"));
            case "SetMirror" -> new LinkCommand.SetMirror(readMirror(in));
            case "SetMirrorGaps" ->
                new LinkCommand.SetMirrorGaps(in.uuid("topicId"), in.int32("partition"), in.number("endOffset"));
            case "SetLinkProblems" ->
                new LinkCommand.SetLinkProblems(
                        in.string("link"),
                        in.objects("problems", one -> new LinkSync.Problem(one.string("topic"), one.string("text"))));
            case "TrackLinkAcls" ->
                new LinkCommand.TrackLinkAcls(in.string("link"), in.objects("acls", SecurityFormat::readAcl));
            case "UntrackLinkAcls" ->
                new LinkCommand.UntrackLinkAcls(in.string("link"), in.objects("acls", SecurityFormat::readAcl));
            case "TrackLinkOffsets" -> readOffsets(in);
            case "TrackAccess" ->
                new LinkCommand.TrackAccess(
                        in.string("cluster"),
                        new AccessOrigin(constant(AccessOrigin.Kind.class, in.string("kind")), in.string("origin")),
                        in.objects("entries", LinkFormat::readEntry));
            case "SetAccessTerm" ->
                new LinkCommand.SetAccessTerm(
                        in.string("cluster"),
                        new SharedAccess.Term(in.uuid("linkId"), in.flag("promoted"), in.uuid("adoptedId")));
            case "TrackLinkQuotas" ->
                new LinkCommand.TrackLinkQuotas(in.string("link"), SecurityFormat.entity(in), in.decimals("values"));
            default -> null;
        };
    }

    private static void writeEntry(FieldWriter out, AccessEntry entry) {
        out.string("is", entry.getClass().getSimpleName());
        switch (entry) {
            case AccessEntry.Acl acl -> SecurityFormat.writeAcl(out, acl.binding());
            case AccessEntry.Member(String group, String user) -> {
                out.string("group", group);
                out.string("user", user);
            }
            case AccessEntry.Block(String user) -> out.string("user", user);
            case AccessEntry.Quota quota -> {
                SecurityFormat.writeEntity(out, quota.entity());
                out.decimals("value", new TreeMap<>(Map.of(quota.key(), quota.value())));
            }
        }
    }

    private static AccessEntry readEntry(FieldReader in) {
        String kind = in.string("is");
        return switch (kind) {
            case "Acl" -> new AccessEntry.Acl(SecurityFormat.readAcl(in));
            case "Member" -> new AccessEntry.Member(in.string("group"), in.string("user"));
            case "Block" -> new AccessEntry.Block(in.string("user"));
            case "Quota" -> {
                List<AccessEntry> one = AccessEntry.ofQuotas(Map.of(SecurityFormat.entity(in), in.decimals("value")));
                if (one.size() != 1) throw new MalformedCommand("a quota must have one value");
                yield one.getFirst();
            }
            default -> throw new MalformedCommand("unknown access entry " + kind);
        };
    }

    private static void writeOffsets(FieldWriter out, LinkCommand.TrackLinkOffsets set) {
        out.string("link", set.link());
        out.string("group", set.group());
        out.string("topic", set.topic());
        out.objects("offsets", List.copyOf(set.offsets().entrySet()), (one, entry) -> {
            one.number("index", entry.getKey());
            one.number("to", entry.getValue().offset());
            one.number("from", entry.getValue().previous());
            one.flag("used", entry.getValue().wasUsed());
        });
    }

    private static LinkCommand readOffsets(FieldReader in) {
        SortedMap<Integer, CopiedOffset> offsets = new TreeMap<>();
        in.objects(
                "offsets",
                one -> offsets.put(
                        one.int32("index"), new CopiedOffset(one.number("to"), one.number("from"), one.flag("used"))));
        return new LinkCommand.TrackLinkOffsets(in.string("link"), in.string("group"), in.string("topic"), offsets);
    }

    private static void writeLink(FieldWriter out, Link link) {
        out.string("name", link.name());
        out.uuid("linkId", link.id());
        out.string("source", link.source().bootstrapServers());
        out.string("sourceClusterId", link.source().clusterId());
        out.objects("properties", List.copyOf(link.source().properties().entrySet()), (one, property) -> {
            one.string("name", property.getKey());
            one.secret("value", property.getValue());
        });
        out.strings("topics", link.topics());
        out.strings("excludedTopics", link.excludedTopics());
        out.number("throttleBytesPerSecond", link.throttleBytesPerSecond());
        out.strings("synced", link.synced().stream().map(Enum::name).toList());
        out.string("state", link.state().name());
    }

    private static Link readLink(FieldReader in) {
        SortedMap<String, SecretBytes> properties = new TreeMap<>();
        in.objects("properties", one -> properties.put(one.string("name"), SecurityFormat.secret(one, "value")));
        Set<Link.Synced> synced = new TreeSet<>();
        for (String name : in.strings("synced")) synced.add(constant(Link.Synced.class, name));
        return new Link(
                in.string("name"),
                in.uuid("linkId"),
                new LinkSource(in.string("source"), in.string("sourceClusterId"), properties),
                in.strings("topics"),
                in.strings("excludedTopics"),
                in.number("throttleBytesPerSecond"),
                synced,
                constant(Link.State.class, in.string("state")));
    }

    private static void writeMirror(FieldWriter out, Mirror mirror) {
        out.uuid("topicId", mirror.topicId());
        out.string("topic", mirror.topic());
        out.string("link", mirror.link());
        out.uuid("sourceTopicId", mirror.sourceTopicId());
        if (!mirror.emptyPartitions().isEmpty()) out.numbers("empty", List.copyOf(mirror.emptyPartitions()));
        out.string("state", mirror.state().getClass().getSimpleName());
        switch (mirror.state()) {
            case MirrorState.Mirroring _, MirrorState.Paused _ -> {}
            case MirrorState.Failed(String cause) -> out.string("cause", cause);
            case MirrorState.Promoting(boolean forced, boolean skipsRecords) -> {
                out.flag("forced", forced);
                if (skipsRecords) out.flag("skipsRecords", true);
            }
            case MirrorState.Promoted promoted -> {
                out.number("timeMs", promoted.timeMs());
                out.flag("forced", promoted.forced());
                out.objects("partitions", promoted.partitions(), LinkFormat::writeCutover);
                promoted.differences().ifPresent(texts -> out.strings("differences", texts));
            }
        }
    }

    private static Mirror readMirror(FieldReader in) {
        String name = in.string("state");
        MirrorState state = switch (name) {
            case "Mirroring" -> new MirrorState.Mirroring();
            case "Paused" -> new MirrorState.Paused();
            case "Failed" -> new MirrorState.Failed(in.string("cause"));
            case "Promoting" ->
                new MirrorState.Promoting(in.flag("forced"), in.has("skipsRecords") && in.flag("skipsRecords"));
            case "Promoted" ->
                new MirrorState.Promoted(
                        in.number("timeMs"),
                        in.flag("forced"),
                        in.objects("partitions", LinkFormat::readCutover),
                        in.has("differences") ? Optional.of(in.strings("differences")) : Optional.empty());
            default -> throw new MalformedCommand("unknown mirror state " + name);
        };
        return new Mirror(in.uuid("topicId"), in.string("topic"), in.string("link"), in.uuid("sourceTopicId"), state)
                .withEmpty(in.has("empty") ? in.numbers("empty") : List.of());
    }

    private static void writeCutover(FieldWriter out, Cutover cutover) {
        out.number("end", cutover.endOffset());
        out.number("sourceEnd", cutover.sourceEndOffset());
        out.number("lastLag", cutover.lastKnownLag());
        out.number("aborted", cutover.abortedTransactions());
    }

    private static Cutover readCutover(FieldReader in) {
        return new Cutover(in.number("end"), in.number("sourceEnd"), in.number("lastLag"), in.int32("aborted"));
    }

    static <E extends Enum<E>> E constant(Class<E> type, String name) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw new MalformedCommand("unknown value " + name + " in a link", e);
        }
    }
}
