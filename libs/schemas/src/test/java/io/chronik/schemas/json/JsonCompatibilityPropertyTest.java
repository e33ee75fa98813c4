package io.chronik.schemas.json;

import static io.chronik.schemas.json.TestSchemas.VALID;
import static io.chronik.schemas.json.TestSchemas.json;
import static io.chronik.schemas.json.TestSchemas.parse;
import static io.chronik.schemas.json.TestSchemas.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.ParsedSchema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `-Dtest.scale=100` runs a hundred times as many seeds.
class JsonCompatibilityPropertyTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);

    /// The exceptions are exactly the changes that are accepted with a warning: a newly required property that has a
    /// default, and branches of `oneOf` that may overlap.
    @Test
    @Tag("slow")
    void aSchemaThatIsBackwardCompatibleWithoutWarningsAcceptsAllOldData() throws Exception {
        int seeds = 1_000 * SCALE;
        int acceptedChanges = 0;
        int oldValues = 0;
        for (int seed = 0; seed < seeds; seed++) {
            var random = new RandomSchemas(seed);
            RandomSchemas.Schema schema = random.schema(2);
            String oldText = withDraft(schema);
            for (int i = seed % 3; i >= 0; i--) random.change(schema);
            String newText = withDraft(schema);
            ParsedSchema old = parse(oldText);
            ParsedSchema changed = parse(newText);
            CompatibilityReport report = changed.checkCompatibility(old, CompatibilityCheck.BACKWARD);
            if (oldText.equals(newText)) assertThat(report.problems()).isEmpty();
            if (oldText.equals(newText)
                    || !report.isCompatible()
                    || !report.warnings().isEmpty()) continue;
            acceptedChanges++;
            for (int i = 0; i < 100; i++) {
                String value = random.value(3);
                if (!verdict(old, value).equals(VALID)) continue;
                oldValues++;
                assertThat(verdict(changed, value))
                        .as("seed %d: %s to %s, value %s", seed, oldText, newText, value)
                        .isEqualTo(VALID);
            }
        }
        assertThat(acceptedChanges).isGreaterThan(seeds / 5);
        assertThat(oldValues).isGreaterThan(seeds * 10);
    }

    @Test
    void linkingAndBoundingDoNotChangeTheLibrarysVerdict() throws Exception {
        SchemaRegistry library = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
        for (int seed = 0; seed < 300 * SCALE; seed++) {
            var random = new RandomSchemas(seed);
            String text = withDraft(random.schema(2));
            // The library applies these two to some values that are not arrays.
            if (text.contains("maxContains") || text.contains("uniqueItems")) continue;
            Schema plain = library.getSchema(json(text));
            ParsedSchema linked = parse(text);
            for (int i = 0; i < 20; i++) {
                String value = random.value(3);
                assertThat(verdict(linked, value).equals(VALID))
                        .as("seed %d: %s, value %s", seed, text, value)
                        .isEqualTo(plain.validate(json(value), InputFormat.JSON, OutputFormat.BOOLEAN));
            }
        }
    }

    private static String withDraft(RandomSchemas.Schema schema) {
        return "{D2020,'allOf':[" + schema + "]}";
    }
}
