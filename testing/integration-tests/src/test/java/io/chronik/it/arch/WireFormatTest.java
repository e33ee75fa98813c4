package io.chronik.it.arch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.api.extension.PeerCall;
import io.chronik.base.Tags;
import io.chronik.harness.classes.CompiledClass;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.MalformedMessage;
import io.chronik.server.extension.ControllerDecision;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Nodes and commands of different releases exchange the messages in `messages.txt`.
class WireFormatTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<Class<?>> HOLDERS = Set.of(Extension.class, PeerCall.class, ControllerDecision.class);
    private static final List<Extension<?, ?>> EXTENSIONS = new ArrayList<>();
    private static final List<Sample> RECORDED = new ArrayList<>();
    private static final List<Sample> BINARY = new ArrayList<>();

    private record Sample(int tag, boolean isRequest, JsonNode json) {
        Stream<String> names() {
            return MessageSamples.namesIn(json).map(name -> tag + " " + isRequest + " " + name);
        }

        @Override
        public String toString() {
            return tag + (isRequest ? " request " : " response ") + json;
        }
    }

    @BeforeAll
    static void load() throws IOException, ReflectiveOperationException {
        String extension = Extension.class.getName();
        for (CompiledClass owner : ArchitectureTest.CLASSES) {
            if (owner.name().equals(extension) || !owner.usedMembers().contains(extension + ".<init>")) continue;
            List<Extension<?, ?>> declared = declaredIn(Class.forName(owner.name()));
            assertThat(declared).as("the static extensions of %s", owner).isNotEmpty();
            EXTENSIONS.addAll(declared);
        }
        EXTENSIONS.sort(Comparator.comparingInt(Extension::tag));
        try (InputStream in = requireNonNull(WireFormatTest.class.getResourceAsStream("messages.txt"))) {
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("#")) continue;
                String[] words = line.split(" ", 3);
                Sample sample =
                        new Sample(Integer.parseInt(words[0]), words[1].equals("request"), JSON.readTree(words[2]));
                (sample.json.has("hex") ? BINARY : RECORDED).add(sample);
            }
        }
    }

    @Test
    void noTagIsUsedTwice() throws IllegalAccessException {
        List<Integer> numbers = new ArrayList<>();
        for (Field tag : Tags.class.getFields()) numbers.add(tag.getInt(null));

        assertThat(numbers).doesNotHaveDuplicates();
        assertThat(EXTENSIONS).extracting(Extension::tag).isSubsetOf(numbers);
    }

    /// An older node rejects a request with a field that it does not know, and skips such a field of a response.
    @Test
    void everyRecordedMessageIsReadAndWrittenBack() {
        assertThat(RECORDED)
                .filteredOn(sample -> EXTENSIONS.stream()
                        .noneMatch(extension -> extension.tag() == sample.tag && isKept(extension, sample)))
                .isEmpty();
    }

    @Test
    void everyNameThatCanBeSentIsRecorded() {
        Set<String> known =
                new HashSet<>(RECORDED.stream().flatMap(Sample::names).toList());
        List<String> missing = new ArrayList<>();
        for (Extension<?, ?> extension : EXTENSIONS) {
            for (boolean isRequest : List.of(true, false)) {
                if (!(codecOf(extension, isRequest) instanceof Codec.Json<?> codec)) continue;
                for (JsonNode json : MessageSamples.of(codec.type())) {
                    Sample sample = new Sample(extension.tag(), isRequest, json);
                    if (known.addAll(sample.names().toList())) missing.add(sample.toString());
                }
            }
        }

        assertThat(missing)
                .withFailMessage("Append to messages.txt, with values that are valid:%n%s", String.join("\n", missing))
                .isEmpty();
    }

    @Test
    void everyBinaryMessageIsRecordedAndWrittenBackUnchanged() {
        List<Sample> checked = new ArrayList<>();
        for (Extension<?, ?> extension : EXTENSIONS) {
            for (boolean isRequest : List.of(true, false)) {
                if (!(codecOf(extension, isRequest) instanceof Codec.Binary<?> codec)) continue;
                List<Sample> samples = BINARY.stream()
                        .filter(sample -> sample.tag == extension.tag() && sample.isRequest == isRequest)
                        .toList();
                assertThat(samples)
                        .as("the messages of tag %d", extension.tag())
                        .isNotEmpty();
                samples.forEach(sample -> assertUnchanged(codec, sample));
                checked.addAll(samples);
            }
        }

        assertThat(checked).containsAll(BINARY);
    }

    private static <T> void assertUnchanged(Codec<T> codec, Sample sample) {
        byte[] start = HexFormat.of().parseHex(sample.json.path("hex").asText());
        byte[] bytes =
                Arrays.copyOf(start, start.length + sample.json.path("zeros").asInt());
        assertThat(codec.write(codec.read(bytes))).as("%s", sample).isEqualTo(bytes);
    }

    private static Codec<?> codecOf(Extension<?, ?> extension, boolean isRequest) {
        return isRequest ? extension.requests() : extension.responses();
    }

    private static <Q, A> boolean isKept(Extension<Q, A> extension, Sample sample) {
        var field = new RawTaggedField(sample.tag, sample.json.toString().getBytes(UTF_8));
        var request = new DescribeClusterRequestData();
        var response = new DescribeClusterResponseData();
        request.unknownTaggedFields().add(field);
        response.unknownTaggedFields().add(field);
        try {
            return sample.isRequest
                    ? jsonIn(extension.request(extension.requestIn(request))).equals(sample.json)
                    : contains(
                            jsonIn(extension.response(
                                    extension.responseIn(response).orElseThrow())),
                            sample.json);
        } catch (MalformedMessage | IOException _) {
            return false;
        }
    }

    private static JsonNode jsonIn(Message carrier) throws IOException {
        return JSON.readTree(carrier.unknownTaggedFields().getFirst().data());
    }

    private static boolean contains(JsonNode whole, JsonNode part) {
        if (part.isObject())
            return part.propertyStream().allMatch(field -> contains(whole.path(field.getKey()), field.getValue()));
        if (!part.isArray()) return whole.equals(part);
        return part.valueStream().allMatch(item -> whole.valueStream().anyMatch(other -> contains(other, item)));
    }

    private static List<Extension<?, ?>> declaredIn(Class<?> owner) throws ReflectiveOperationException {
        List<Extension<?, ?>> found = new ArrayList<>();
        for (Field field : owner.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())
                    && HOLDERS.contains(field.getType())
                    && field.trySetAccessible()) found.add(extensionOf(field.get(null)));
        }
        for (Method method : owner.getDeclaredMethods()) {
            if (Modifier.isStatic(method.getModifiers())
                    && method.getParameterCount() == 0
                    && HOLDERS.contains(method.getReturnType())
                    && method.trySetAccessible()) found.add(extensionOf(method.invoke(null)));
        }
        return found;
    }

    private static Extension<?, ?> extensionOf(Object holder) {
        return switch (holder) {
            case PeerCall<?, ?> call -> call.extension();
            case ControllerDecision<?, ?> decision -> decision.extension();
            default -> (Extension<?, ?>) holder;
        };
    }
}
