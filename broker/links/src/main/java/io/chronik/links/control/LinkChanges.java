package io.chronik.links.control;

import io.chronik.admin.link.TopicPatterns;
import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.links.LinkDefinitions;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.protocol.extension.Extension;
import io.chronik.server.extension.ControllerDecision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Decides [LinkChange]s on the controller.
public final class LinkChanges {
    /// The response is whether anything changed.
    public static final ControllerDecision<LinkChange, Boolean> DECISION = new ControllerDecision<>(
            new Extension<>(Tags.DECIDE_LINK, "cluster links", LinkChange.class, Boolean.class), (change, context) -> {
                List<Command> commands =
                        decide(change, context.newest(), context.settings().memory());
                return new Decision<>(commands, !commands.isEmpty());
            });

    private LinkChanges() {}

    /// Pure. A rejection is an `ApiException`.
    public static List<Command> decide(LinkChange change, ClusterImage image, MemoryLimits memory) {
        return switch (change) {
            case LinkChange.Create create ->
                LinkDefinitions.create(
                        image,
                        LinkSpecs.create(create.name(), create.id(), create.spec(), create.sourceClusterId()),
                        memory);
            case LinkChange.Alter alter -> {
                Link link = LinkSpecs.alter(LinkDefinitions.existing(image, alter.name()), alter.alteration());
                yield LinkDefinitions.alter(image, link, LinkSpecs.selection(link), memory);
            }
            case LinkChange.Pause(String name, List<String> topics) -> pause(image, unpromoted(image, name), topics);
            case LinkChange.Resume(String name, List<String> topics) -> resume(image, unpromoted(image, name), topics);
            case LinkChange.Fail(Uuid topicId, String cause) -> MirrorTransitions.fail(image, topicId, cause);
            case LinkChange.NoteGaps gaps ->
                MirrorTransitions.noteGaps(image, gaps.topicId(), gaps.partition(), gaps.endOffset());
            case LinkChange.ClearGaps gaps ->
                MirrorTransitions.clearGaps(image, gaps.topicId(), gaps.partition(), gaps.endOffset());
            case LinkChange.BeginPromotion(List<Uuid> topicIds, boolean force, var skipVerify) ->
                topicIds.stream()
                        .flatMap(topicId ->
                                MirrorTransitions.beginPromotion(image, topicId, force, skipVerify.orElse(false))
                                        .stream())
                        .toList();
            case LinkChange.PromoteLink(String name) -> promoteLink(image, LinkDefinitions.existing(image, name));
            case LinkChange.Delete(String name, Uuid id) -> LinkDefinitions.delete(image, name, id);
            case LinkChange.CatchUp() -> List.of();
        };
    }

    /// The link's mirrors that `topics` select.
    ///
    /// @throws InvalidRequestException if a pattern matches none, which is most likely a typing error
    public static List<Mirror> selected(ClusterImage image, String link, List<String> topics) {
        TopicPatterns all = new TopicPatterns(topics);
        List<Mirror> mirrors = MirrorTransitions.liveMirrors(image, link);
        for (String pattern : topics) {
            TopicPatterns one = new TopicPatterns(List.of(pattern));
            if (mirrors.stream().noneMatch(mirror -> one.matches(mirror.topic()))) {
                throw new InvalidRequestException("No topic of the link " + link + " matches '" + pattern
                        + "'. List them with chronik link status " + link + ".");
            }
        }
        return mirrors.stream().filter(mirror -> all.selects(mirror.topic())).toList();
    }

    private static List<Command> pause(ClusterImage image, Link link, List<String> topics) {
        selected(image, link.name(), topics);
        List<Command> commands = new ArrayList<>();
        if (topics.isEmpty()) commands.add(new LinkCommand.SetLink(link.with(Link.State.PAUSED)));
        commands.addAll(MirrorTransitions.pause(image, link.name(), new TopicPatterns(topics)::selects));
        return commands;
    }

    private static List<Command> resume(ClusterImage image, Link link, List<String> topics) {
        Predicate<String> isLinked = LinkSpecs.selection(link);
        List<Command> commands = new ArrayList<>();
        if (topics.isEmpty()) commands.add(new LinkCommand.SetLink(link.with(Link.State.ACTIVE)));
        else checkResumable(link, selected(image, link.name(), topics), isLinked);
        commands.addAll(MirrorTransitions.resume(image, link.name(), isLinked.and(new TopicPatterns(topics)::selects)));
        return commands;
    }

    private static void checkResumable(Link link, List<Mirror> mirrors, Predicate<String> isLinked) {
        if (link.state() == Link.State.PAUSED) {
            throw new InvalidRequestException(
                    "The whole link " + link.name() + " is paused. Resume it without naming topics.");
        }
        for (Mirror mirror : mirrors) {
            if (!mirror.isReadOnly() || isLinked.test(mirror.topic())) continue;
            throw new InvalidRequestException("The link " + link.name() + " no longer includes the topic "
                    + mirror.topic() + ". Add it with chronik link alter first.");
        }
    }

    private static List<Command> promoteLink(ClusterImage image, Link link) {
        boolean isDone =
                MirrorTransitions.liveMirrors(image, link.name()).stream().noneMatch(Mirror::isReadOnly);
        return isDone && link.state() != Link.State.PROMOTED
                ? List.of(new LinkCommand.SetLink(link.with(Link.State.PROMOTED)))
                : List.of();
    }

    private static Link unpromoted(ClusterImage image, String name) {
        Link link = LinkDefinitions.existing(image, name);
        if (link.state() == Link.State.PROMOTED) {
            throw new InvalidRequestException("The link " + name + " has been promoted, and copies nothing any more."
                    + " To mirror more topics, create another link.");
        }
        return link;
    }
}
