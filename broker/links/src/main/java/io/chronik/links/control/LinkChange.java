package io.chronik.links.control;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkSpec;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// What a node asks the controller to decide about a link, once it has checked the request against the source. Each
/// can be repeated. `topics` are patterns; without any, the whole link is meant.
public sealed interface LinkChange {
    record Create(String name, Uuid id, LinkSpec spec, String sourceClusterId) implements LinkChange {}

    record Alter(String name, LinkAlteration alteration) implements LinkChange {}

    record Pause(String name, List<String> topics) implements LinkChange {}

    record Resume(String name, List<String> topics) implements LinkChange {}

    record Fail(Uuid topicId, String cause) implements LinkChange {}

    record NoteGaps(Uuid topicId, int partition, long endOffset) implements LinkChange {}

    record ClearGaps(Uuid topicId, int partition, long endOffset) implements LinkChange {}

    record BeginPromotion(List<Uuid> topicIds, boolean force, Optional<Boolean> skipVerify) implements LinkChange {}

    /// Ends the following of the source, if all of the link's topics are promoted.
    record PromoteLink(String name) implements LinkChange {}

    record Delete(String name, Uuid id) implements LinkChange {}

    /// Changes nothing. Like every change, it completes when the submitting node has caught up with the controller.
    record CatchUp() implements LinkChange {}
}
