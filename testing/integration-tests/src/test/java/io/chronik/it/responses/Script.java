package io.chronik.it.responses;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/// A file of scenarios: requests, and Kafka's responses to them.
///
/// ```
/// ## Title (0-9)             a scenario, run once per version; each API uses the nearest version that it has
/// ## Title (SASL)            a scenario on the SASL listener; without versions, each API uses its latest
/// topic orders~ 2 […]        creates a topic with 2 partitions and these configs; $orders is its id
/// ! API {…}                  a request that only prepares: its response is not compared
/// > API@3 {…}                a request whose response is compared; @3, @3-5 or @* choose the versions
/// ? API {…}                  the same, repeated until it matches, because it shows an asynchronous change
/// & API {…}                  a compared request that is sent without waiting for its response
/// | > API {…}                a request on a second connection, while those with & have no response yet
/// = name topics/0/topic_id   stores a field of the response as $name
/// < 0-3 {…}                  Kafka's response in these versions, without fields that are 0 or false
/// ```
///
/// `~` becomes a suffix that is unique to one run. The scenarios of a file run concurrently.
record Script(String name, List<String> lines, List<Scenario> scenarios) {
    /// In the order in which they run. The first creates the internal topics, and the last changes broker configs.
    static final List<String> NAMES = List.of(
            "cluster",
            "topics",
            "records",
            "groups",
            "transactions",
            "security",
            "acls",
            "configs",
            "share-groups",
            "share-records",
            "pairs",
            "streams",
            "telemetry",
            "broker-configs");

    private static final Pattern SCENARIO = Pattern.compile("## (.*?)(?: \\((SASL)?,? ?(\\d+-\\d+)?\\))?");
    private static final Pattern REQUEST = Pattern.compile("(?:\\| )?([!>?&]) ([A-Z_]+)(?:@(\\S+))? (\\{.*})");
    private static final Pattern TOPIC = Pattern.compile("topic (\\w+)~ (\\d+)(?: (\\[.*]))?");

    /// `versions` is [#LATEST] alone when the scenario runs once.
    record Scenario(String title, boolean sasl, List<Integer> versions, List<Step> steps) {
        static final int LATEST = Short.MAX_VALUE;
    }

    enum Kind {
        PREPARE,
        COMPARE,
        AWAIT
    }

    enum Sending {
        ALONE,
        PIPELINED,
        ON_SECOND_CONNECTION
    }

    /// @param line its index in the file
    /// @param versions empty when the scenario chooses
    /// @param recorded Kafka's responses by version: the scenario's if that has several, otherwise the request's
    record Step(
            int line,
            Kind kind,
            Sending sending,
            ApiKeys api,
            List<Integer> versions,
            String body,
            Map<String, String> captures,
            Map<Integer, String> recorded) {
        Step(int line, Kind kind, Sending sending, ApiKeys api, List<Integer> versions, String body) {
            this(line, kind, sending, api, versions, body, new LinkedHashMap<>(), new TreeMap<>());
        }
    }

    static String resource(String file) {
        try (InputStream in = Objects.requireNonNull(Script.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Script parse(String name, String text) {
        Script script = new Script(name, text.lines().toList(), new ArrayList<>());
        for (int i = 0; i < script.lines.size(); i++) script.parseLine(i);
        return script;
    }

    private void parseLine(int index) {
        String line = lines.get(index);
        if (line.isBlank() || line.startsWith("# ")) return;
        Matcher scenario = SCENARIO.matcher(line);
        if (scenario.matches()) {
            List<Integer> versions = scenario.group(3) == null ? List.of(Scenario.LATEST) : range(scenario.group(3));
            scenarios.add(new Scenario(scenario.group(1), scenario.group(2) != null, versions, new ArrayList<>()));
            return;
        }
        List<Step> steps = scenarios.getLast().steps;
        Matcher request = REQUEST.matcher(line);
        Matcher topic = TOPIC.matcher(line);
        String[] words = line.split(" ", 3);
        if (request.matches()) steps.add(request(index, request));
        else if (topic.matches()) steps.addAll(List.of(topic(index, topic), awaitLeaders(index, topic)));
        else if (words[0].equals("=")) steps.getLast().captures.put(words[1], words[2]);
        else if (words[0].equals("<"))
            range(words[1]).forEach(version -> steps.getLast().recorded.put(version, words[2]));
        else throw new IllegalArgumentException(place(index) + " cannot be parsed");
    }

    private static Step request(int index, Matcher request) {
        ApiKeys api = ApiKeys.valueOf(request.group(2));
        List<Integer> versions = switch (request.group(3)) {
            case null -> List.of();
            case "*" -> range(api.oldestVersion() + "-" + api.latestVersion(false));
            default -> range(request.group(3));
        };
        Kind kind = switch (request.group(1)) {
            case "!" -> Kind.PREPARE;
            case "?" -> Kind.AWAIT;
            default -> Kind.COMPARE;
        };
        Sending sending = switch (request.group().charAt(0)) {
            case '&' -> Sending.PIPELINED;
            case '|' -> Sending.ON_SECOND_CONNECTION;
            default -> Sending.ALONE;
        };
        return new Step(index, kind, sending, api, versions, request.group(4));
    }

    private static Step topic(int index, Matcher topic) {
        String body = "{timeoutMs:30000, topics:[{name:'%s~', numPartitions:%s, replicationFactor:1, configs:%s}]}"
                .formatted(
                        topic.group(1),
                        topic.group(2),
                        Objects.requireNonNullElse(topic.group(3), "[{name:'retention.ms', value:'-1'}]"));
        Step step = new Step(index, Kind.PREPARE, Sending.ALONE, ApiKeys.CREATE_TOPICS, List.of(7), body);
        step.captures.put(topic.group(1), "topics/0/topic_id");
        return step;
    }

    /// Otherwise a Produce could succeed for one partition only, and append to it twice when it is retried.
    private static Step awaitLeaders(int index, Matcher topic) {
        List<String> partitions = IntStream.range(0, Integer.parseInt(topic.group(2)))
                .mapToObj(partition -> "{partitionIndex:" + partition + ", timestamp:-1}")
                .toList();
        String body = "{replicaId:-1, topics:[{name:'%s~', partitions:%s}]}".formatted(topic.group(1), partitions);
        return new Step(index, Kind.PREPARE, Sending.ALONE, ApiKeys.LIST_OFFSETS, List.of(7), body);
    }

    private static List<Integer> range(String text) {
        String[] ends = text.split("-", 2);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .boxed()
                .toList();
    }

    String place(int line) {
        return name + ".txt:" + (line + 1);
    }

    /// The file with other responses: by the line of their request, then by version.
    List<String> with(Map<Integer, SortedMap<Integer, String>> responses) {
        List<String> result = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).startsWith("< ")) result.add(lines.get(i));
            SortedMap<Integer, String> byVersion = responses.getOrDefault(i, new TreeMap<>());
            for (int first : byVersion.keySet()) {
                String response = byVersion.get(first);
                if (Objects.equals(response, byVersion.get(first - 1))) continue;
                int last = first;
                while (Objects.equals(response, byVersion.get(last + 1))) last++;
                result.add("< " + (first == last ? first : first + "-" + last) + " " + response);
            }
        }
        return result;
    }
}
