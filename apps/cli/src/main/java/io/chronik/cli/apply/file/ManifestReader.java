package io.chronik.cli.apply.file;

import io.chronik.admin.security.PrincipalNames;
import io.chronik.admin.security.Team;
import io.chronik.cli.apply.file.DeclaredState.AclsEntry;
import io.chronik.cli.apply.file.DeclaredState.ClusterEntry;
import io.chronik.cli.apply.file.DeclaredState.GroupEntry;
import io.chronik.cli.apply.file.DeclaredState.MembersEntry;
import io.chronik.cli.apply.file.DeclaredState.OwnerEntry;
import io.chronik.cli.apply.file.DeclaredState.QuotaEntry;
import io.chronik.cli.apply.file.DeclaredState.SubjectEntry;
import io.chronik.cli.apply.file.DeclaredState.TeamEntry;
import io.chronik.cli.apply.file.DeclaredState.TopicEntry;
import io.chronik.cli.apply.file.DeclaredState.UserEntry;
import io.chronik.cli.security.quota.QuotaLimits;
import io.chronik.cli.security.quota.QuotaOwner;
import io.chronik.cli.seed.Seed;
import io.chronik.metadata.InternalTopics;
import io.chronik.protocol.DidYouMean;
import io.chronik.protocol.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ScramMechanism;

/// Builds a [DeclaredState] from entries, and rejects what is wrong without a look at the cluster.
final class ManifestReader {
    private static final List<String> KINDS =
            List.of("topic", "subject", "group", "user", "userGroup", "team", "principal", "quota", "cluster", "owner");

    private final List<DeclaredState.Declared> entries = new ArrayList<>();
    private final Map<String, Place> names = new HashMap<>();
    private final Map<String, Place> ofRecords = new LinkedHashMap<>();

    /// @param file what relative paths are next to
    void add(Tree tree, Path file) {
        Entry entry = Entry.of(tree, "an entry");
        switch (KINDS.stream().filter(entry::has).findFirst().orElse("")) {
            case "topic" -> topic(entry);
            case "subject" -> subject(entry, file);
            case "group" -> group(entry);
            case "user" -> user(entry, file);
            case "userGroup" -> {
                entry.allowOnly(List.of("userGroup", "members"));
                members(entry, entry.get("userGroup", PrincipalNames::group));
            }
            case "team" -> team(entry);
            case "principal" -> {
                AclsEntry acls = AclEntries.read(entry);
                String scope = acls.prefixes().isEmpty() ? "" : " with prefix " + String.join(", ", acls.prefixes());
                declare("principal " + acls.principal() + scope, acls);
            }
            case "quota" -> quota(entry);
            case "cluster" -> {
                entry.allowOnly(List.of("cluster"));
                entries.add(new ClusterEntry(entry.place(), entry.text("cluster")));
            }
            case "owner" -> owner(entry);
            default -> throw entry.place().failure(whyNoKind(entry));
        }
    }

    private static String whyNoKind(Entry entry) {
        for (var field : entry.fields().entrySet()) {
            String near = DidYouMean.among(KINDS, field.getKey());
            // With a list under `topics:`, the layout is wrong, not the spelling.
            if (!near.isEmpty() && !(field.getValue() instanceof Tree.Sequence))
                return "unknown field " + field.getKey() + near;
        }
        return "a file is a list of entries such as `- topic: orders`, each with one of the fields "
                + String.join(", ", KINDS) + "; this one has " + entry.fields().keySet();
    }

    DeclaredState manifest() {
        List<String> notes = new ArrayList<>();
        ofRecords.forEach((topic, place) -> {
            notes.add(place.say("the records for " + topic + " are ignored; only --seed writes records"));
            if (!names.containsKey("topic " + topic))
                entries.add(new TopicEntry(place, topic, Optional.empty(), Optional.empty(), Map.of()));
        });
        return new DeclaredState(List.copyOf(entries), notes);
    }

    private void owner(Entry entry) {
        entry.allowOnly(List.of("owner"));
        String name = entry.text("owner");
        if (!name.matches("[\\w./-]{1,100}"))
            throw entry.place().failure("an owner's name has up to 100 letters, digits, '.', '_', '-' and '/'");
        declare("the owner of " + entry.place().file(), new OwnerEntry(entry.place(), name));
    }

    private void topic(Entry entry) {
        String name = entry.get("topic", text -> {
            org.apache.kafka.common.internals.Topic.validate(text);
            if (InternalTopics.contains(text))
                throw new Failure(text + " is an internal topic, which the cluster manages");
            return text;
        });
        if (entry.has("value")) {
            ofRecords.putIfAbsent(name, entry.place());
            return;
        }
        entry.allowOnly(Seed.TOPIC_FIELDS);
        declare(
                "topic " + name,
                new TopicEntry(
                        entry.placeWith("configs"),
                        name,
                        entry.count("partitions", Integer.MAX_VALUE),
                        entry.count("replicas", Short.MAX_VALUE),
                        entry.entry("configs").settings()));
    }

    private void subject(Entry entry, Path file) {
        SubjectEntry subject = SubjectEntries.read(entry, file);
        String name = "subject " + entry.text("subject");
        Place first = names.computeIfAbsent(name, _ -> entry.place());
        if (!first.file().equals(entry.place().file()))
            throw entry.place()
                    .failure(name + " is given twice, first in " + first + "; keep its versions in one file");
        entries.add(subject);
    }

    private void group(Entry entry) {
        if (entry.has("members"))
            throw entry.place().failure("group is a consumer or share group; for a group of users, write userGroup");
        entry.allowOnly(List.of("group", "configs"));
        String id = entry.text("group");
        declare(
                "group " + id,
                new GroupEntry(
                        entry.placeWith("configs"), id, entry.entry("configs").settings()));
    }

    private void user(Entry entry, Path file) {
        entry.allowOnly(List.of("user", "mechanisms", "passwordEnv", "passwordFile"));
        if (entry.has("passwordEnv") && entry.has("passwordFile"))
            throw entry.place().failure("give either passwordEnv or passwordFile");
        List<ScramMechanism> mechanisms = entry.list("mechanisms", ScramMechanism::fromMechanismName);
        if (mechanisms.contains(ScramMechanism.UNKNOWN) || (entry.has("mechanisms") && mechanisms.isEmpty()))
            throw entry.place().failure("mechanisms must be SCRAM-SHA-256, SCRAM-SHA-512 or both");
        String name = entry.get("user", PrincipalNames::user);
        declare(
                "user " + name,
                new UserEntry(
                        entry.place(),
                        name,
                        mechanisms,
                        entry.find("passwordEnv", text -> text),
                        entry.find("passwordFile", file::resolveSibling)));
    }

    private void members(Entry entry, String group) {
        if (!entry.has("members")) throw entry.place().failure("members is missing; write [] for none");
        // In brackets, YAML splits a distinguished name at its commas.
        Tree previous = null;
        for (Tree member : entry.items("members")) {
            if (previous != null
                    && isUnquotedAttribute(previous)
                    && isUnquotedAttribute(member)
                    && previous.place().line() == member.place().line())
                throw member.place().failure("put each distinguished name in quotes, as in [\"CN=a,O=b\"]");
            previous = member;
        }
        declare(
                "userGroup " + group,
                new MembersEntry(entry.place(), group, entry.list("members", PrincipalNames::user)));
    }

    private static boolean isUnquotedAttribute(Tree member) {
        return member instanceof Tree.Scalar name
                && !name.isQuoted()
                && name.text().contains("=");
    }

    private void team(Entry entry) {
        entry.allowOnly(List.of("team", "prefix", "members", "sqlGrant", "allowOverlap"));
        String name = entry.get("team", PrincipalNames::group);
        List<Team> teams = entry.has("prefix")
                ? entry.list("prefix", prefix -> Team.of(name, prefix))
                : List.of(entry.place().at(() -> Team.of(name, Team.defaultPrefix(name))));
        declare(
                "team " + name,
                new TeamEntry(entry.place(), name, teams, entry.isTrue("sqlGrant"), entry.isTrue("allowOverlap")));
        if (entry.has("members")) members(entry, name);
    }

    private void quota(Entry entry) {
        entry.allowOnly(List.of("quota", "limits"));
        Entry written = entry.entry("quota");
        written.allowOnly(QuotaOwner.KINDS);
        Map<String, String> parts = new TreeMap<>();
        written.fields().keySet().forEach(kind -> parts.put(kind, written.text(kind)));
        QuotaOwner owner = written.place().at(() -> QuotaOwner.parse(parts));
        entry.entry("limits").allowOnly(QuotaLimits.NAMES);
        Place place = entry.placeWith("limits");
        Map<String, Optional<String>> limits = entry.entry("limits").settings();
        limits.replaceAll((name, value) -> place.at(() -> value.map(text -> QuotaLimits.parse(name, text))));
        declare("quota " + owner, new QuotaEntry(place, owner, limits));
    }

    private void declare(String name, DeclaredState.Declared entry) {
        Place first = names.putIfAbsent(name, entry.place());
        if (first != null) throw entry.place().failure(name + " is given twice, first in " + first);
        entries.add(entry);
    }
}
