package io.chronik.console.schemas;

import static io.chronik.admin.schema.RegistryClient.LATEST;
import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.RegistryQueries;
import io.chronik.base.SchemaBinding;
import io.chronik.console.api.NamePage;
import io.chronik.console.api.Sorting;
import io.chronik.console.api.TopicRoutes;
import io.chronik.console.client.ClientPool;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.Failure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Listing, describing and deleting subjects.
public record SubjectRoutes(ClientPool clients) {
    static final Parameter SUBJECT =
            Parameter.text("subject", "The name of the subject.").required();
    static final Parameter PERMANENT = Parameter.flag("permanent", "Deletes permanently. Default: a soft deletion.");

    private static final Parameter DELETED = Parameter.flag("deleted", "Includes soft-deleted subjects.");
    private static final int MAX_SUBJECTS_OF_TOPIC = 20;
    private static final Sorting<SubjectRow> SORTING = Sorting.byName(SubjectRow::subject)
            .or(
                    "format",
                    row -> row.latest.map(latest -> latest.schemaType().name()).orElse(null))
            .or("version", row -> row.latest.map(VersionSummary::version).orElse(null))
            .or("id", row -> row.latest.map(VersionSummary::id).orElse(null));

    /// `latest` is absent if the user may not read the subject.
    private record SubjectRow(String subject, boolean deleted, Optional<VersionSummary> latest) {}

    /// `enabled` is false if this node's registry is switched off.
    private record SubjectList(boolean enabled, int total, List<SubjectRow> subjects) {}

    private record SubjectView(String subject, List<Integer> versions, List<Integer> deletedVersions) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/subjects", READ, "Lists the subjects of the schema registry with their latest versions.")
                        .with(NamePage.PARAMETERS)
                        .with(DELETED, SORTING.parameter())
                        .json(SubjectList.class, this::list),
                Route.get("/v1/topics/{topic}/subjects", READ, "Lists up to 20 subjects that are named after a topic.")
                        .with(
                                TopicRoutes.TOPIC,
                                Parameter.text("context", "A context such as `.staging`. Default: the topic's."))
                        .jsonArray(SubjectRow.class, this::ofTopic),
                Route.get("/v1/subjects/{subject}", READ, "Returns the version numbers of a subject.")
                        .with(SUBJECT)
                        .json(SubjectView.class, this::describe),
                Route.delete("/v1/subjects/{subject}", WRITE, "Deletes all versions of a subject.")
                        .with(SUBJECT, PERMANENT)
                        .dryRun(call -> previewDeletion(registry(call), call, Optional.empty()))
                        .action(call -> registry(call).delete(named(call), Optional.empty(), PERMANENT.isSet(call))));
    }

    /// The subject that the request names. To the registry's client, the empty name would mean the whole registry.
    static String named(Call call) {
        String subject = call.parameters().text(SUBJECT.name());
        if (subject.isEmpty()) throw new Failure("the name of the subject is empty");
        return subject;
    }

    static List<String> previewDeletion(RegistryClient registry, Call call, Optional<String> version) {
        boolean permanent = PERMANENT.isSet(call);
        return registry.selectForDeletion(named(call), version, permanent).stream()
                .map(number -> (permanent ? "permanently delete" : "soft-delete") + " version " + number + " of "
                        + named(call))
                .toList();
    }

    /// The versions that are not soft-deleted.
    static List<Integer> liveVersions(RegistryClient registry, String subject) {
        try {
            return registry.versions(subject, false);
        } catch (Failure e) {
            if (RegistryError.hasStatus(e, 404)) return List.of();
            throw e;
        }
    }

    private SubjectList list(Call call) {
        RegistryQueries queries = new RegistryQueries(clients.registry(call));
        List<String> live;
        try {
            live = queries.subjects("", false);
        } catch (Failure e) {
            if (RegistryConnection.isUnsupported(e)) return new SubjectList(false, 0, List.of());
            throw e;
        }
        List<String> listed = DELETED.isSet(call) ? queries.subjects("", true) : live;
        Set<String> isLive = Set.copyOf(live);
        RegistryClient registry = registry(call);
        Function<List<String>, List<SubjectRow>> rows = names -> names.stream()
                .map(subject -> row(registry, subject, !isLive.contains(subject)))
                .toList();
        NamePage page = SORTING.page(listed.stream(), call.parameters(), rows);
        return new SubjectList(true, page.total(), rows.apply(page.names()));
    }

    /// `TOPIC-key`, `TOPIC-value` and `TOPIC-RECORD`. With a further hyphen, the subject is another topic's.
    private List<SubjectRow> ofTopic(Call call) {
        RegistryClient registry = registry(call);
        String topic = call.parameters().text(TopicRoutes.TOPIC.name());
        Map<String, String> settings = new HashMap<>(visibleSettings(registry, topic));
        call.parameters().find("context").ifPresent(context -> settings.put(SchemaBinding.CONTEXT, context));
        SchemaBinding values = SchemaBinding.ofValues(topic, settings);
        RegistryQueries queries = new RegistryQueries(clients.registry(call));
        List<String> listed = values.prefixes().stream()
                .flatMap(prefix -> queries.subjects(prefix, false).stream()
                        .filter(subject -> subject.startsWith(prefix) && subject.indexOf('-', prefix.length()) < 0)
                        .sorted())
                .toList();
        // An alias is not listed, because it has no versions of its own.
        Stream<String> usual = Stream.of(SchemaBinding.ofKeys(topic, settings), values)
                .flatMap(binding -> binding.topicSubjects().stream())
                .filter(subject -> listed.contains(subject)
                        || row(registry, subject, false).latest().isPresent());
        return Stream.concat(usual, listed.stream())
                .distinct()
                .limit(MAX_SUBJECTS_OF_TOPIC)
                .map(subject -> row(registry, subject, false))
                .toList();
    }

    /// A user who may not describe the topic gets the subjects of its name that she may read.
    private static Map<String, String> visibleSettings(RegistryClient registry, String topic) {
        try {
            return new BoundSubjects(registry, topic).settings();
        } catch (Failure e) {
            if (RegistryError.hasStatus(e, 403)) return Map.of();
            throw e;
        }
    }

    private static SubjectRow row(RegistryClient registry, String subject, boolean deleted) {
        try {
            return new SubjectRow(
                    subject, deleted, Optional.of(VersionSummary.of(registry.version(subject, LATEST, deleted))));
        } catch (Failure e) {
            if (!RegistryError.hasStatus(e, 403) && !RegistryError.hasStatus(e, 404)) throw e;
            return new SubjectRow(subject, deleted, Optional.empty());
        }
    }

    private SubjectView describe(Call call) {
        RegistryClient registry = registry(call);
        String subject = named(call);
        List<Integer> all = registry.versions(subject, true);
        List<Integer> live = liveVersions(registry, subject);
        Set<Integer> isLive = Set.copyOf(live);
        return new SubjectView(
                subject,
                live,
                all.stream().filter(version -> !isLive.contains(version)).toList());
    }

    private RegistryClient registry(Call call) {
        return new RegistryClient(clients.registry(call));
    }
}
