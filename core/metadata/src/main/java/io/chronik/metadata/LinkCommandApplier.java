package io.chronik.metadata;

import io.chronik.base.Invariant;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSync;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.link.Mirror;
import java.util.function.UnaryOperator;

/// Applies a [LinkCommand] to the links of the image.
final class LinkCommandApplier {
    private LinkCommandApplier() {}

    static LinksImage to(LinksImage image, LinkCommand command) {
        return switch (command) {
            case LinkCommand.SetLink(Link link) -> image.with(link);
            case LinkCommand.RemoveLink(String name) -> having(image, name).withoutLink(name);
            case LinkCommand.SetMirror(Mirror mirror) ->
                having(image, mirror.link()).with(mirror);
            case LinkCommand.SetMirrorGaps set -> image.withGapsEnd(set.topicId(), set.partition(), set.endOffset());
            case LinkCommand.SetLinkProblems set -> sync(image, set.link(), sync -> sync.withProblems(set.problems()));
            case LinkCommand.TrackLinkAcls add ->
                sync(image, add.link(), sync -> sync.withAcls(sync.acls().plusAll(add.acls())));
            case LinkCommand.UntrackLinkAcls remove ->
                sync(image, remove.link(), sync -> sync.withAcls(sync.acls().minusAll(remove.acls())));
            case LinkCommand.TrackLinkOffsets set ->
                sync(image, set.link(), sync -> sync.withOffsets(set.group(), set.topic(), set.offsets()));
            case LinkCommand.TrackAccess set ->
                image.withAccess(set.clusterId(), shared -> shared.with(set.entries(), set.origin()));
            case LinkCommand.SetAccessTerm set -> image.withAccess(set.clusterId(), shared -> shared.with(set.term()));
            case LinkCommand.TrackLinkQuotas set ->
                sync(image, set.link(), sync -> sync.withQuotas(set.entity(), set.values()));
        };
    }

    private static LinksImage sync(LinksImage image, String link, UnaryOperator<LinkSync> change) {
        return having(image, link).with(link, change.apply(image.syncOf(link)));
    }

    private static LinksImage having(LinksImage image, String link) {
        Invariant.check(image.link(link).isPresent(), "a command must refer to an existing link");
        return image;
    }
}
