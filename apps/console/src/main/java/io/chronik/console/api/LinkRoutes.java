package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.link.LinkAlteration;
import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkEffects;
import io.chronik.admin.link.LinkPlan;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.LinkStatus;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.link.Promotion;
import io.chronik.admin.link.SkippedTopic;
import io.chronik.admin.link.SourceProperties;
import io.chronik.admin.link.Synced;
import io.chronik.admin.link.ThrottleText;
import io.chronik.admin.link.TopicPatterns;
import io.chronik.console.client.ClientPool;
import io.chronik.console.client.DryRunPermissions;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.ResourceNotFoundException;

/// Managing cluster links. No response contains a link's client properties.
public record LinkRoutes(ClientPool clients) {
    private static final String PATTERNS = " Names, wildcards or regular expressions, separated by commas.";

    private static final Parameter LINK =
            Parameter.text("link", "The name of the link.").required();
    private static final Parameter SOURCE = Parameter.text("source", "The source's bootstrap servers.");
    private static final Parameter PROPERTIES = Parameter.of(
            "properties",
            Parameter.Type.LONG_TEXT,
            "The text of a Kafka client properties file for the source, with certificates and keys as PEM text.");
    private static final Parameter MIRRORED =
            Parameter.text("topics", "The topics to mirror; empty for all." + PATTERNS);
    private static final Parameter EXCLUDED = Parameter.text("exclude", "The topics to leave out." + PATTERNS);
    private static final Parameter THROTTLE = Parameter.text("throttle", "A rate such as `50MB/s`, or `off`.");
    private static final Parameter SYNCED = Parameter.of(
            "synced",
            Parameter.Type.JSON,
            "What else follows the source: an array of `configs`, `groups`, `acls` and `quotas`.");
    private static final Parameter SELECTED = Parameter.text("topics", "Only these topics. Default: all." + PATTERNS);
    private static final Parameter DRY_RUN = Parameter.flag("dryRun", "Only returns what the link would copy.");
    private static final Parameter FORCE = Parameter.flag("force", "Promotes even if records are lost.");

    private static final Parameter SKIP_VERIFY =
            Parameter.flag("skipVerify", "Compares only end offsets and group offsets, not every record.");

    private record LinkRow(LinkSummary link, Optional<Long> lagRecords, Optional<Double> lagSeconds) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/links", READ, "Lists cluster links with their lag.")
                        .jsonArray(LinkRow.class, this::list),
                Route.post("/v1/links", WRITE, "Creates a link, and returns what it copies and what it does not.")
                        .with(LINK, SOURCE.required(), PROPERTIES, MIRRORED, EXCLUDED, THROTTLE, SYNCED, DRY_RUN)
                        .echoing(LinkSummary.class)
                        .echoingAs(LINK.name(), "name")
                        .echoingAs(EXCLUDED.name(), "excludedTopics")
                        .echoingAs(THROTTLE.name(), "throttleBytesPerSecond")
                        .json(LinkPlan.class, this::create),
                Route.get("/v1/links/{link}", READ, "Returns the state and lag of a link's topics and partitions.")
                        .with(LINK)
                        .json(LinkStatus.class, call -> send(call, links -> links.status(name(call)))),
                Route.patch("/v1/links/{link}", WRITE, "Changes a link. What is left out keeps its value.")
                        .with(LINK, SOURCE, PROPERTIES, MIRRORED, EXCLUDED, THROTTLE, SYNCED)
                        .echoing(LinkSummary.class)
                        .echoing(LinkStatus.class)
                        .echoingAs(SOURCE.name(), "link.source")
                        .echoingAs(SYNCED.name(), "link.synced")
                        .echoingAs(MIRRORED.name(), "link.topics")
                        .echoingAs(EXCLUDED.name(), "excludedTopics", "link.excludedTopics")
                        .echoingAs(THROTTLE.name(), "throttleBytesPerSecond", "link.throttleBytesPerSecond")
                        .json(LinkSummary.class, this::alter),
                Route.post("/v1/links/{link}/pause", WRITE, "Stops copying.")
                        .with(LINK, SELECTED)
                        .json(LinkSummary.class, this::pause),
                Route.post("/v1/links/{link}/resume", WRITE, "Continues copying, and retries failed topics.")
                        .with(LINK, SELECTED)
                        .json(LinkSummary.class, this::resume),
                Route.post("/v1/links/{link}/promote", WRITE, "Makes mirrors writable, or returns why it cannot.")
                        .with(LINK, SELECTED, FORCE, SKIP_VERIFY)
                        .with(Route.DRY_RUN)
                        .json(Promotion.class, this::promote),
                Route.delete("/v1/links/{link}", WRITE, "Deletes a link whose topics are all promoted.")
                        .with(LINK)
                        .dryRun(call -> LinkEffects.ofDeletion(statusForChange(call)))
                        .action(this::delete));
    }

    private List<LinkRow> list(Call call) {
        return send(
                call,
                links -> links.list().stream()
                        .map(link -> links.status(link.name()))
                        .map(status -> new LinkRow(status.link(), status.lagRecords(), status.lagSeconds()))
                        .toList());
    }

    private LinkPlan create(Call call) {
        LinkSpec spec = LinkSpec.of(
                        call.parameters().text(SOURCE.name()),
                        properties(call).map(SourceProperties::values).orElse(Map.of()))
                .withTopics(
                        patterns(call, MIRRORED).orElse(List.of()),
                        patterns(call, EXCLUDED).orElse(List.of()))
                .withThrottle(throttle(call).orElse(0L))
                .withSynced(synced(call).orElse(Set.of(Synced.values())));
        return send(
                call, links -> DRY_RUN.isSet(call) ? links.dryRun(name(call), spec) : links.create(name(call), spec));
    }

    private LinkSummary alter(Call call) {
        LinkAlteration changes = new LinkAlteration(
                call.parameters().find(SOURCE.name()),
                properties(call),
                patterns(call, MIRRORED),
                patterns(call, EXCLUDED),
                throttle(call),
                synced(call));
        return send(call, links -> links.alter(name(call), changes));
    }

    private LinkSummary pause(Call call) {
        return send(call, links -> links.pause(name(call), selected(call)));
    }

    private LinkSummary resume(Call call) {
        return send(call, links -> links.resume(name(call), selected(call)));
    }

    private Promotion promote(Call call) {
        if (Route.DRY_RUN.isSet(call)) {
            List<SkippedTopic> planned =
                    LinkEffects.ofPromotion(statusForChange(call), selected(call), FORCE.isSet(call)).stream()
                            .map(each -> new SkippedTopic(each.topic(), "without dryRun, this would " + each.cause()))
                            .toList();
            return new Promotion(name(call), List.of(), planned, List.of());
        }
        return send(
                call, links -> links.promote(name(call), selected(call), FORCE.isSet(call), SKIP_VERIFY.isSet(call)));
    }

    private LinkStatus statusForChange(Call call) {
        DryRunPermissions.requireAlterOnCluster(clients, call);
        return send(call, links -> links.status(name(call)));
    }

    private void delete(Call call) {
        var _ = send(call, links -> {
            links.delete(name(call));
            return true;
        });
    }

    private <T> T send(Call call, Function<LinkClient, T> request) {
        try {
            return clients.withLinkClient(call, request);
        } catch (Failure e) {
            if (e.getCause() instanceof ResourceNotFoundException)
                throw new HttpError(404, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private static String name(Call call) {
        return call.parameters().text(LINK.name());
    }

    private static List<String> selected(Call call) {
        return patterns(call, SELECTED).orElse(List.of());
    }

    private static Optional<List<String>> patterns(Call call, Parameter parameter) {
        return call.parameters().find(parameter.name()).map(text -> {
            // A read has them as an array, which would also be a valid regular expression.
            if (text.matches("(?s)\\[\\s*[\"\\]].*")) return JsonObject.scalars(text);
            return text.isBlank() ? List.of() : TopicPatterns.split(text);
        });
    }

    private static Optional<Set<Synced>> synced(Call call) {
        return call.parameters()
                .find(SYNCED.name())
                .map(text -> JsonObject.scalars(text).stream()
                        .map(name -> Synced.named(name)
                                .orElseThrow(() ->
                                        new Failure("synced can have configs, groups, acls and quotas, not " + name)))
                        .collect(Collectors.toSet()));
    }

    private static Optional<Long> throttle(Call call) {
        return call.parameters().find(THROTTLE.name()).map(text -> Call.parsed(text, ThrottleText::parse));
    }

    private static Optional<SourceProperties> properties(Call call) {
        return call.parameters().find(PROPERTIES.name()).map(LinkRoutes::parse);
    }

    private static SourceProperties parse(String text) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw new Failure("properties: four hexadecimal digits must follow \\u; write \\\\ for a backslash");
        }
        Map<String, String> values = new HashMap<>();
        parsed.forEach(
                (name, value) -> values.put(name.toString(), value.toString().strip()));
        return new SourceProperties(values);
    }
}
