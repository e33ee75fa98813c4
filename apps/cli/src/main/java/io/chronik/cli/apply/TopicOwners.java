package io.chronik.cli.apply;

import io.chronik.cli.apply.file.DeclaredState;
import io.chronik.cli.apply.file.DeclaredState.OwnerEntry;
import io.chronik.cli.apply.file.DeclaredState.TopicEntry;
import io.chronik.commands.output.Counted;
import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which owner each file is, and so which topics it adopts and may prune. Pure.
///
/// A file without an `owner` entry gets a generated owner, `FILE-NAME#ID`, and finds it again on the topics that it
/// lists. The name alone would not do, because two teams' files may both be called `topics.yaml`.
final class TopicOwners {
    private static final char BEFORE_ID = '#';
    private static final int NAMES_PER_NOTE = 10;

    private final Plan plan;
    private final List<TopicEntry> listed;
    private final Map<String, TopicState> topics;

    /// Keyed by [io.chronik.cli.apply.file.Place#file]. A file whose owner is unclear is missing.
    private final Map<String, String> owners = new HashMap<>();

    /// The owners that a file of another name is taken for. It may as well be another team's file.
    private final Set<String> guessed = new HashSet<>();

    /// @param topics those that are listed, and those that have a prefix of `--prune`; a live view
    TopicOwners(Plan plan, List<TopicEntry> listed, Map<String, TopicState> topics) {
        this.plan = plan;
        this.listed = listed;
        this.topics = topics;
    }

    /// Without this call, as on a cluster that stores no owners, no file adopts or prunes anything.
    void identifyFiles(DeclaredState manifest, Supplier<String> newId) {
        manifest.all(OwnerEntry.class).forEach(entry -> owners.put(entry.place().file(), entry.name()));
        listed.stream()
                .collect(Collectors.groupingBy(topic -> topic.place().file(), LinkedHashMap::new, Collectors.toList()))
                .forEach((file, entries) -> {
                    if (!owners.containsKey(file))
                        generatedOwner(file, entries, newId).ifPresent(owner -> owners.put(file, owner));
                });
    }

    private Optional<String> generatedOwner(String file, List<TopicEntry> entries, Supplier<String> newId) {
        String start = file.substring(file.lastIndexOf(File.separatorChar) + 1).replaceAll("[^\\w.-]", "-") + BEFORE_ID;
        Set<String> ofSameName = entries.stream()
                .flatMap(entry -> storedOwner(entry.name()).stream())
                .filter(owner -> owner.startsWith(start))
                .collect(Collectors.toCollection(TreeSet::new));
        if (ofSameName.size() <= 1)
            return ofSameName.stream()
                    .findAny()
                    .or(() -> ownerBeforeRename(file, start, entries))
                    .or(() -> Optional.of(start + newId.get()));
        plan.notes()
                .add(file + " adopts and prunes nothing, because it lists topics of " + String.join(" and ", ofSameName)
                        + "; add an entry `- owner: NAME` to it");
        return Optional.empty();
    }

    /// A file that lists nothing but the topics of one other file is taken for that file.
    private Optional<String> ownerBeforeRename(String file, String start, List<TopicEntry> entries) {
        Set<Optional<String>> stored =
                entries.stream().map(entry -> storedOwner(entry.name())).collect(Collectors.toSet());
        boolean isNameInUse = topics.values().stream()
                .anyMatch(topic -> topic.owner().orElse("").startsWith(start));
        if (stored.size() > 1 || isNameInUse) return Optional.empty();
        Optional<String> former = stored.iterator().next().filter(TopicOwners::isGenerated);
        former.ifPresent(owner -> {
            guessed.add(owner);
            plan.notes()
                    .add(file + " is taken for " + owner
                            + ", because it lists only topics of that owner, and prunes only what " + Risk.DATA_LOSS
                            + " names; add an entry `- owner: NAME` to it");
        });
        return former;
    }

    /// The owner that a topic gets when it is created.
    Optional<String> of(TopicEntry topic) {
        return Optional.ofNullable(owners.get(topic.place().file()));
    }

    /// A listed topic is adopted if it has no owner, if it has moved between the files of this run, or if a named owner
    /// replaces a generated one.
    ///
    /// @param mayTake by name, whether a topic is adopted whoever owns it
    List<PlannedChange.Adopt> adoptions(List<TopicEntry> entries, Predicate<String> mayTake, Collection<String> notes) {
        List<PlannedChange.Adopt> adoptions = new ArrayList<>();
        Map<String, List<String>> ofOthers = new TreeMap<>();
        for (TopicEntry topic : entries) {
            String owner = of(topic).orElse(null);
            Optional<String> before = storedOwner(topic.name());
            if (owner == null || !topics.containsKey(topic.name()) || before.equals(Optional.of(owner))) continue;
            if (before.isEmpty()
                    || owners.containsValue(before.get())
                    || (isGenerated(before.get()) && !isGenerated(owner))
                    || mayTake.test(topic.name()))
                adoptions.add(new PlannedChange.Adopt(topic.place(), topic.name(), before, owner));
            else ofOthers.computeIfAbsent(before.get(), _ -> new ArrayList<>()).add(topic.name());
        }
        ofOthers.forEach((owner, names) ->
                notes.add(owner + " owns " + named(names) + ", and may prune there; --adopt TOPIC changes the owner"));
        return adoptions;
    }

    /// The topics among `unlisted` that a file of this run owns.
    ///
    /// @param mayLose by name, whether the user has agreed to lose a topic's records
    List<String> prunable(Set<String> unlisted, Predicate<String> mayLose) {
        List<String> own = new ArrayList<>();
        Map<String, List<String>> spared = new TreeMap<>();
        for (String name : unlisted) {
            Optional<String> owner = storedOwner(name);
            boolean isCertain = owner.filter(guessed::contains).isEmpty() || mayLose.test(name);
            if (owner.filter(owners::containsValue).isPresent() && isCertain) own.add(name);
            else
                spared.computeIfAbsent(owner.orElse("no file"), _ -> new ArrayList<>())
                        .add(name);
        }
        spared.forEach(
                (owner, names) -> plan.notes().add("not pruned, because " + owner + " is the owner: " + named(names)));
        return own;
    }

    private Optional<String> storedOwner(String topic) {
        return Optional.ofNullable(topics.get(topic)).flatMap(TopicState::owner);
    }

    private static boolean isGenerated(String owner) {
        return owner.indexOf(BEFORE_ID) >= 0;
    }

    private static String named(List<String> names) {
        int more = names.size() - NAMES_PER_NOTE;
        return Stream.concat(
                        names.stream().limit(NAMES_PER_NOTE),
                        more > 0 ? Stream.of("and " + Counted.of(more, "other")) : Stream.empty())
                .collect(Collectors.joining(", ", names.size() == 1 ? "topic " : "topics ", ""));
    }
}
