package io.chronik.schemas.change;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.chronik.base.JsonFactories;
import io.chronik.schemas.DataType;
import io.chronik.schemas.ExactNumberParser;
import io.chronik.schemas.FormChange;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The change that a [Conversion] makes.
public record ConvertingChange(Conversion root, Map<List<String>, String> renames, FormChange.Extent extent)
        implements FormChange {
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactories.create()
                    .rebuild()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNumberLength(ColumnValues.MAX_DIGITS)
                            .maxNameLength(Integer.MAX_VALUE)
                            .build())
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);

    public static FormChange of(Conversion root, DataType formerType) {
        Differences differences = new Differences(root, formerType);
        return new ConvertingChange(root, differences.renames(), differences.extent());
    }

    @Override
    public Optional<Map<String, String>> topLevelDefaults() {
        return extent == Extent.VALUES ? Optional.empty() : Differences.topLevelDefaults(root);
    }

    @Override
    public String apply(String json) {
        JsonNode value = parse(json);
        if (value.isMissingNode()) return json;
        StringWriter text = new StringWriter(json.length());
        try (JsonGenerator out = MAPPER.createGenerator(text)) {
            root.write(value, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /// Parses numbers with all digits. A missing node if the text is not JSON.
    public static JsonNode parse(String json) {
        try (JsonParser parser = new ExactNumberParser(MAPPER.createParser(json))) {
            JsonNode value = MAPPER.readTree(parser);
            return value == null ? MissingNode.getInstance() : value;
        } catch (IOException | NumberFormatException malformed) {
            return MissingNode.getInstance();
        }
    }
}
