package io.chronik.search.cli;

import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.client.QueryInput;
import io.chronik.commands.output.Terminal;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.message.SearchRequest;
import io.chronik.search.message.SearchResponse;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik search`.
@Command(
        name = "search",
        description = {
            "Search the index of a topic, by words or by meaning.",
            "Prints the best hits, with their matches highlighted. TEXT has Elasticsearch's query string syntax: words,"
                    + " \"a phrase\", field:word, prefix*, AND, OR and NOT. Without TEXT, prints the newest records."
                    + " -o json prints the response of Elasticsearch's API.",
            "A topic has an index if its setting chronik.search.enable is true."
        },
        footer = {
            "",
            "Examples:",
            "  chronik topic alter reviews -c chronik.search.enable=true",
            "  chronik search reviews arrived late",
            "  chronik search reviews '\"paper filters\"' --filter 'stars:<3' --since 1h",
            "  chronik search reviews 'it does not get hot' --hybrid",
            "  chronik search reviews --body '{\"query\":{\"term\":{\"stars\":5}}}' -o json",
            "  chronik search --status"
        })
public final class SearchCommand extends ConnectedCommand {
    private static final String SETTING = "chronik.search.enable";
    /// Longer than the longest search that a node allows.
    private static final int TIMEOUT_MS = 100_000;

    @Mixin
    private final SearchOptions options = new SearchOptions();

    @Parameters(
            index = "0",
            paramLabel = "TOPIC",
            arity = "0..1",
            description = "A topic, several separated by commas, or a pattern with *.")
    private @Nullable String topic;

    @Parameters(index = "1..*", paramLabel = "TEXT", arity = "0..*", description = "What to search for.")
    private List<String> words = List.of();

    @Option(
            names = "--body",
            paramLabel = "JSON|FILE",
            description = "Send this body of Elasticsearch's _search instead. - reads it from standard input.")
    private @Nullable String body;

    @Option(
            names = "--status",
            description = "Show the state, size and lag of the indexes. Exits with 1 if there is a problem.")
    private boolean showsStatus;

    @Option(names = "--mapping", description = "List the fields of the index.")
    private boolean showsMapping;

    @Override
    public Integer call() {
        checkOptions();
        SearchTerms terms = terms();
        Optional<String> raw = Optional.ofNullable(body)
                .map(given -> given.stripLeading().startsWith("{") ? given : QueryInput.read(Path.of(given)));
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties(), TIMEOUT_MS)) {
            if (showsStatus) return status(cluster);
            if (showsMapping) {
                String json = successful(send(cluster, new SearchRequest.Mapping(topics())));
                output.show(new Json.Raw(json), out -> IndexTables.mapping(json).print(out));
            } else {
                print(successful(raw.isPresent() ? search(cluster, raw.get()) : search(cluster, terms)), terms.skip());
            }
            return 0;
        }
    }

    private void checkOptions() {
        List<String> alone = Stream.of("--status", "--mapping", "--body")
                .filter(this::isGiven)
                .toList();
        List<String> given = Stream.of(
                        alone.stream(),
                        words.stream().limit(1).map(_ -> "TEXT"),
                        SearchOptions.NAMES.stream().filter(this::isGiven))
                .flatMap(names -> names)
                .toList();
        if (!alone.isEmpty() && given.size() > 1)
            throw usage(given.get(0) + " and " + given.get(1) + " cannot be combined");
        if (topics().isEmpty() && !showsStatus)
            throw usage("missing TOPIC; `chronik search --status` lists the topics that have an index");
    }

    private SearchTerms terms() {
        try {
            return options.terms(String.join(" ", words), Instant.now());
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    /// Pasted text, such as a line of a log, is often not a valid query string.
    private SearchResponse.Reply search(ExtensionClient cluster, SearchTerms terms) {
        SearchResponse.Reply reply = search(cluster, terms.body());
        if (reply.status() != 400
                || terms.mode() != SearchTerms.Mode.QUERY
                || terms.text().isBlank()) return reply;
        SearchResponse.Reply plain = search(cluster, terms.asWords().body());
        if (plain.status() != 200) return reply;
        output.warn("searched for the plain words, because the text is not a valid query: " + reason(reply));
        return plain;
    }

    private SearchResponse.Reply search(ExtensionClient cluster, String json) {
        return send(cluster, new SearchRequest.Search(topics(), json));
    }

    private void print(String json, int skipped) {
        HitList hits = new HitList(json);
        boolean isTerminal = Terminal.OUT.isTerminal();
        boolean isStyled = isTerminal
                && System.getenv().getOrDefault("NO_COLOR", "").isEmpty()
                && !"dumb".equals(System.getenv("TERM"));
        output.show(new Json.Raw(json), out -> {
            PrintWriter writer = isStyled ? Terminal.OUT.styledWriter() : out;
            writer.print(hits.text(
                    skipped,
                    isStyled ? HitList.Emphasis.TERMINAL : HitList.Emphasis.PLAIN,
                    isTerminal ? Terminal.width() : Integer.MAX_VALUE));
            writer.flush();
        });
        hits.warnings().forEach(output::warn);
    }

    private int status(ExtensionClient cluster) {
        if (!(cluster.send(SearchRequest.EXTENSION, new SearchRequest.Status())
                instanceof SearchResponse.Indexes(List<IndexStatus> all))) throw unexpected();
        List<IndexStatus> indexes =
                all.stream().filter(index -> isChosen(index.topic())).toList();
        if (indexes.isEmpty() && topic != null)
            throw new Failure("topic " + topic + " has no search index" + howToEnable());
        output.show(Map.of("indexes", indexes), out -> {
            if (indexes.isEmpty()) out.println("No topic has a search index" + howToEnable() + ".");
            else IndexTables.status(indexes).print(out);
        });
        List<IndexStatus> troubled = indexes.stream()
                .filter(index -> index.problem().isPresent() || index.state() == IndexStatus.State.UNAVAILABLE)
                .toList();
        for (IndexStatus index : troubled)
            output.warn("the index of " + index.topic() + " on node " + index.node() + ": "
                    + index.problem().orElse("unavailable"));
        return troubled.isEmpty() ? 0 : 1;
    }

    private boolean isChosen(String name) {
        return topic == null
                || topics().stream()
                        .anyMatch(pattern -> name.matches(Pattern.quote(pattern).replaceAll("\\*+", "\\\\E.*\\\\Q")));
    }

    private String successful(SearchResponse.Reply reply) {
        if (reply.status() == 200) return reply.json();
        String reason = reason(reply);
        // The node names the setting if the topic exists and has no index.
        if (reply.status() == 404 && reason.contains(SETTING) && topics().size() == 1)
            throw new Failure("topic " + topic + " has no search index" + howToEnable());
        throw new Failure(reason);
    }

    private String howToEnable() {
        return "; create one with `chronik topic alter "
                + (topic != null && topic.matches("[\\w.-]+") ? topic : "TOPIC") + " -c " + SETTING + "=true`";
    }

    private static String reason(SearchResponse.Reply reply) {
        return JsonObject.parse(reply.json()).object("error").find("reason").orElse("status " + reply.status());
    }

    private static SearchResponse.Reply send(ExtensionClient cluster, SearchRequest request) {
        if (cluster.send(SearchRequest.EXTENSION, request) instanceof SearchResponse.Reply reply) return reply;
        throw unexpected();
    }

    private static Failure unexpected() {
        return new Failure("the node sent an unexpected response; use the same release of Chronik as the cluster");
    }

    private List<String> topics() {
        return Stream.of((topic == null ? "" : topic).split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
