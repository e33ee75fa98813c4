package io.chronik.it.authorization;

import io.chronik.it.wire.WireClient;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;

/// Sends each sample request to a broker in every [Scenario], and reports the results as lines: the request, its
/// versions, the missing permission, and the [ResponseDigest]. A line is omitted if the response equals that for a
/// client that lacks nothing, or only the permissions on the cluster.
final class AuthorizationMatrix implements AutoCloseable {
    static final String SEPARATOR = "\t";

    private final int port;
    private final List<Scenario> scenarios = Scenario.all();
    private final Map<Scenario, WireClient> clients = new LinkedHashMap<>();
    private final Fixtures world;

    /// Creates the ACLs. The broker must start without any, and with `allow.everyone.if.no.acl.found=true`.
    AuthorizationMatrix(int port) {
        this.port = port;
        this.world = Fixtures.create(port);
        var created = world.administrator()
                .call(ApiKeys.CREATE_ACLS, 3, Scenario.aclRequest(scenarios), CreateAclsResponseData.class);
        created.results().stream()
                .filter(result -> result.errorCode() != 0)
                .findFirst()
                .ifPresent(result -> {
                    throw new AssertionError(Errors.forCode(result.errorCode()) + " " + result.errorMessage());
                });
        scenarios.forEach(this::connect);
    }

    static List<Sample> samples() {
        return Stream.of(
                        RecordSamples.all(),
                        TopicSamples.all(),
                        GroupSamples.all(),
                        StreamsSamples.all(),
                        ClusterSamples.all(),
                        GroupSamples.last(),
                        ShareGroupSamples.all(),
                        ShareRecordSamples.all(),
                        TopicSamples.last())
                .flatMap(samples -> samples)
                .toList();
    }

    private void connect(Scenario scenario) {
        clients.put(scenario, WireClient.connect(new InetSocketAddress(scenario.address(), 0), port));
    }

    /// The lines of one sample.
    List<String> lines(Sample sample) {
        List<String> lines = new ArrayList<>();
        int first = sample.firstVersion();
        Map<String, String> before = null;
        for (int version = first; version <= sample.lastVersion(); version++) {
            Map<String, String> now = differences(ask(sample, (short) version));
            if (before != null && !before.equals(now)) {
                write(sample, first, version - 1, before, lines);
                first = version;
            }
            before = now;
        }
        write(sample, first, sample.lastVersion(), Objects.requireNonNull(before), lines);
        return lines;
    }

    private static void write(Sample sample, int first, int last, Map<String, String> answers, List<String> lines) {
        String versions = first == last ? "v" + first : "v" + first + "-" + last;
        answers.forEach(
                (missing, digest) -> lines.add(String.join(SEPARATOR, sample.title(), versions, missing, digest)));
    }

    private static Map<String, String> differences(Map<String, String> answers) {
        Map<String, String> different = new LinkedHashMap<>();
        answers.forEach((missing, digest) -> {
            String like = missing.endsWith(", CLUSTER") ? "CLUSTER" : "nothing";
            if (missing.equals("nothing") || !digest.equals(answers.get(like))) {
                different.put(missing, digest);
            }
        });
        return different;
    }

    /// The digests by missing permission. All requests are sent before the first response is read.
    private Map<String, String> ask(Sample sample, short version) {
        Map<Scenario, Integer> sent = new LinkedHashMap<>();
        for (Scenario scenario : scenarios) {
            ApiMessage request = sample.make().of(world, version);
            if (sent.isEmpty()) requireTopicsOnTheWire(sample, version, request);
            sent.put(scenario, Objects.requireNonNull(clients.get(scenario)).send(sample.api(), version, request));
        }
        Map<String, String> answers = new LinkedHashMap<>();
        sent.forEach((scenario, id) -> answers.put(scenario.name(), answer(scenario, sample.api(), version, id)));
        return answers;
    }

    /// Kafka's serializer silently drops an ignorable field that a version does not have. A sample that loses its
    /// topics in this way gets the same response from any broker, and compares nothing.
    private void requireTopicsOnTheWire(Sample sample, short version, ApiMessage request) {
        ApiMessage received = sample.api().messageType.newRequest();
        received.read(MessageUtil.toByteBufferAccessor(request, version), version);
        for (String topic : Fixtures.TOPICS) {
            if (names(request, topic) && !names(received, topic))
                throw new AssertionError(sample.title() + " v" + version + " does not carry the topic " + topic
                        + ": name it in the field that this version has");
        }
    }

    private boolean names(ApiMessage request, String topic) {
        String text = request.toString();
        return text.contains("'" + topic + "'") || text.contains(world.id(topic).toString());
    }

    private String answer(Scenario scenario, ApiKeys api, short version, int id) {
        Class<? extends ApiMessage> type =
                ApiMessageType.fromApiKey(api.id).newResponse().getClass();
        try {
            ApiMessage answer = Objects.requireNonNull(clients.get(scenario)).readResponse(api, version, id, type);
            return ResponseDigest.digest(answer, version, world.names());
        } catch (UncheckedIOException closed) {
            Objects.requireNonNull(clients.get(scenario)).close();
            connect(scenario);
            return "the connection ends";
        }
    }

    @Override
    public void close() {
        clients.values().forEach(WireClient::close);
        world.administrator().close();
    }
}
