package io.chronik.metadata;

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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Link commands of every kind, which make sense one after the other.
public final class SampleLinks {
    static final String PASSWORD = "source-password";
    static final LinkSource SOURCE = LinkSource.of(
            "kafka-1:9092,kafka-2:9092",
            "source-cluster",
            Map.of("security.protocol", "SASL_SSL", "sasl.password", PASSWORD));

    private SampleLinks() {}

    public static List<Command> all() {
        Link link = new Link(
                "old",
                new Uuid(7, 7),
                SOURCE,
                List.of("orders*"),
                List.of("orders-test"),
                1_000_000,
                Set.of(Link.Synced.values()),
                Link.State.ACTIVE);
        Mirror mirror = new Mirror(SampleCommands.ORDERS, "orders", "old", new Uuid(8, 8), new MirrorState.Mirroring());
        return List.of(
                new LinkCommand.SetLink(link),
                new LinkCommand.SetMirror(mirror),
                new LinkCommand.SetMirrorGaps(SampleCommands.ORDERS, 1, 500),
                new LinkCommand.SetLinkProblems("old", List.of(new LinkSync.Problem("audit", "It exists here."))),
                new LinkCommand.TrackLinkAcls("old", List.of(readerAcl("alice"), readerAcl("bob"))),
                new LinkCommand.UntrackLinkAcls("old", List.of(readerAcl("bob"))),
                new LinkCommand.TrackAccess(
                        "source-cluster",
                        AccessOrigin.copiedFrom("first-cluster"),
                        List.of(
                                new AccessEntry.Acl(readerAcl("carol")),
                                new AccessEntry.Member("temps", "eve"),
                                new AccessEntry.Block("mallory"),
                                new AccessEntry.Quota(
                                        new ClientQuotaEntity(Map.of("user", "bob")), "producer_byte_rate", 2048))),
                new LinkCommand.SetAccessTerm(
                        "source-cluster", new SharedAccess.Term(new Uuid(7, 7), true, new Uuid(9, 9))),
                new LinkCommand.TrackLinkQuotas(
                        "old",
                        new ClientQuotaEntity(Map.of("user", "alice")),
                        new TreeMap<>(Map.of("producer_byte_rate", 1024.0))),
                new LinkCommand.TrackLinkOffsets(
                        "old",
                        "billing",
                        "orders",
                        new TreeMap<>(Map.of(0, new CopiedOffset(9, 5, false), 1, CopiedOffset.FORGOTTEN))),
                new LinkCommand.SetMirror(mirror.withEmpty(List.of(0, 1))),
                new LinkCommand.SetMirror(mirror.with(new MirrorState.Paused())),
                new LinkCommand.SetMirror(mirror.with(new MirrorState.Failed("The source was truncated."))),
                new LinkCommand.SetMirror(mirror.with(new MirrorState.Promoting(true, false))),
                new LinkCommand.SetMirror(mirror.with(new MirrorState.Promoting(false, true))),
                new LinkCommand.SetMirror(mirror.with(new MirrorState.Promoted(
                        1_000, false, List.of(), Optional.of(List.of("the records were not compared"))))),
                new LinkCommand.SetMirror(mirror.with(new MirrorState.Promoted(
                        1_000, true, List.of(new Cutover(10, 12, 2, 1), new Cutover(5, -1, -1, 0)), Optional.empty()))),
                new LinkCommand.SetLink(link.with(Link.State.PROMOTED)),
                new LinkCommand.RemoveLink("old"));
    }

    private static AclBinding readerAcl(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }
}
