package io.chronik.metadata.controller.links;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.SharedAccess;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateResourceException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ResourceNotFoundException;

/// Creates, alters and deletes links. A rejection is an `ApiException`.
public final class LinkDefinitions {
    /// Each link has connections and threads on every node.
    private static final int MAX_LINKS = 32;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,99}");

    private LinkDefinitions() {}

    /// Whether a link of this name can be created, as far as that is known without its source.
    public static void checkNew(ClusterImage image, String name) {
        MetadataVersions.require(image, MetadataVersions.LINKS, "A cluster link");
        checkName(name);
        if (image.links().link(name).isPresent()) {
            throw new DuplicateResourceException(
                    "The link " + name + " exists already. Change it with chronik link alter, or choose another name.");
        }
        if (image.links().links().size() >= MAX_LINKS) {
            throw new PolicyViolationException(
                    "A cluster can have at most " + MAX_LINKS + " links. Delete one that is no longer needed.");
        }
    }

    public static List<Command> create(ClusterImage image, Link link, MemoryLimits memory) {
        if (isCurrent(image, link)) return List.of();
        checkNew(image, link.name());
        new MetadataAdmission(image, memory).admitLink(link);
        return List.of(new LinkCommand.SetLink(link));
    }

    /// Replaces the definition of a link, and pauses the mirrors that it no longer `selects`.
    public static List<Command> alter(ClusterImage image, Link link, Predicate<String> selects, MemoryLimits memory) {
        new MetadataAdmission(image, memory).admitLink(link);
        List<Command> commands = new ArrayList<>(List.of(new LinkCommand.SetLink(link)));
        commands.addAll(MirrorTransitions.pause(image, link.name(), selects.negate()));
        return commands;
    }

    /// Deleting a link would make its mirrors writable, so that takes a promotion or their deletion first.
    public static List<Command> delete(ClusterImage image, String name, Uuid id) {
        if (image.links().link(name).filter(link -> link.id().equals(id)).isEmpty()) return new ArrayList<>();
        List<String> readOnly = MirrorTransitions.liveMirrors(image, name).stream()
                .filter(Mirror::isReadOnly)
                .map(Mirror::topic)
                .toList();
        if (!readOnly.isEmpty()) {
            throw new PolicyViolationException("The link " + name + " has topics that are not promoted: "
                    + NameList.some(readOnly) + ". To keep them, run chronik link promote " + name
                    + ". To discard them, run chronik link pause " + name + " and delete them.");
        }
        Link link = existing(image, name);
        List<Command> commands = new ArrayList<>();
        SharedAccess shared = SharedAccess.of(image.links(), link.source().clusterId());
        // A link whose topics were promoted by name stays active until here.
        if (shared.term().linkId().equals(id)
                && image.links().mirrorsOf(name).stream().anyMatch(mirror -> !mirror.isReadOnly()))
            shared = shared.with(new SharedAccess.Term(id, true, shared.term().adoptedId()));
        if (AccessRecords.areWhole(image)) commands.addAll(AccessRecords.store(image, link, shared));
        commands.add(new LinkCommand.RemoveLink(name));
        return commands;
    }

    /// @throws ResourceNotFoundException if there is no such link
    public static Link existing(ClusterImage image, String name) {
        checkName(name);
        return image.links().link(name).orElseThrow(() -> {
            var known = new TreeSet<>(image.links().links().keySet());
            return new ResourceNotFoundException("There is no link " + name + ". "
                    + (known.isEmpty()
                            ? "This cluster has no links."
                            : "The links are: " + NameList.some(known) + "."));
        });
    }

    /// False if `link` has been deleted, even if another link has its name now.
    public static boolean isCurrent(ClusterImage image, Link link) {
        return image.links()
                .link(link.name())
                .filter(current -> current.id().equals(link.id()))
                .isPresent();
    }

    private static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new InvalidRequestException("The name of a link has 1 to 100 letters, digits, '.', '_' or '-', and"
                    + " starts with a letter or digit.");
        }
    }
}
