package io.chronik.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.schemas.protocol.RegistryResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs each transcript against an empty registry. The lines of a transcript:
///
/// ```text
/// METHOD /path?query BODY    a request
///   STATUS BODY              the expected response, in which ... matches any text
/// allow READ a, WRITE b      the only permissions from here on
/// let NAME TEXT              defines $NAME as TEXT in a JSON string; schemas.txt has those that all transcripts share
/// ```
class ApiTranscriptTest {
    private static final Pattern VARIABLE = Pattern.compile("\\$([A-Z][A-Z0-9_]*)");

    private final InMemoryRegistry registry = new InMemoryRegistry();
    private final Map<String, String> variables = new HashMap<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "registration",
                "normalization",
                "compatibility",
                "formats",
                "config",
                "deletion",
                "references",
                "modes",
                "import",
                "contexts",
                "contracts",
                "permissions",
                "bad-requests"
            })
    void responsesMatchTheTranscript(String name) throws IOException {
        run("schemas.txt");
        run(name + ".txt");
    }

    private void run(String file) throws IOException {
        List<String> lines = read(file);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isBlank() || line.startsWith("#")) continue;
            String[] words = line.split(" ", 3);
            switch (words[0]) {
                case "let" ->
                    variables.put(
                            words[1],
                            JsonNodeFactory.instance.textNode(words[2]).toString());
                case "allow" ->
                    registry.allowOnly(Set.of(line.substring("allow ".length()).split(", ")));
                default -> {
                    RegistryResponse response =
                            registry.send(words[0], words[1], words.length > 2 ? expand(words[2]) : "");
                    String actual = (response.status() + " " + response.body()).strip();
                    String expected = expand(lines.get(++i).strip());
                    assertThat(pattern(expected).matcher(actual).matches())
                            .withFailMessage("%s:%d: %s%nexpected: %s%n  actual: %s", file, i, line, expected, actual)
                            .isTrue();
                }
            }
        }
    }

    private String expand(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(Objects.requireNonNull(variables.get(match.group(1)), match.group())));
    }

    private static Pattern pattern(String expected) {
        return Pattern.compile(
                Stream.of(expected.split("\\.\\.\\.", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                Pattern.DOTALL);
    }

    private static List<String> read(String file) throws IOException {
        try (InputStream in = Objects.requireNonNull(ApiTranscriptTest.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }
}
