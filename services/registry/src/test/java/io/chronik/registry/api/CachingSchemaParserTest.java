package io.chronik.registry.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.Cap;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.formats.SchemaParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CachingSchemaParserTest {
    private final InMemoryRegistry registry = new InMemoryRegistry();

    @Test
    void aSchemaThatTheCacheHasNoRoomForIsParsedAgain() {
        registry.register("a", InMemoryRegistry.body("\"int\""));
        registry.register("b", InMemoryRegistry.body("\"long\""));

        var shrunk = LongStream.range(0, 8).mapToObj(seed -> Cap.withSeed(seed, this::parsedTexts));

        assertThat(parsedTexts()).containsExactly("\"int\"", "\"long\"");
        assertThat(shrunk).contains(List.of("\"int\"", "\"long\"", "\"int\""));
    }

    private List<String> parsedTexts() {
        List<String> texts = new ArrayList<>();
        CachingSchemaParser schemas = new CachingSchemaParser((source, strictness) -> {
            texts.add(source.text());
            return SchemaParser.parse(source, strictness);
        });
        var state = registry.state();
        String context = state.contexts().findFirst().orElseThrow();
        try {
            for (int id : List.of(1, 2, 1)) schemas.get(state, Objects.requireNonNull(state.schema(context, id)));
        } catch (InvalidSchemaException e) {
            throw new AssertionError(e);
        }
        return texts;
    }
}
