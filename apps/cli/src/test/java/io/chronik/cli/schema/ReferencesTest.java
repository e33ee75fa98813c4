package io.chronik.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReferencesTest {
    private final RegistryClient client = new RegistryClient(new MemoryRegistry());

    @Test
    void aDirectReferenceWinsOverAnEarlierIndirectOneOfTheSameName() {
        client.register("old", json("{\"type\":\"integer\"}"), false);
        client.register("new", json("{\"type\":\"number\"}"), false);
        client.register("item", json("{\"$ref\":\"price.json\"}", new SchemaReference("price.json", "old", 1)), false);

        SchemaSource source = client.source(json(
                "{\"$ref\":\"item.json\"}",
                new SchemaReference("item.json", "item", 1),
                new SchemaReference("price.json", "new", 1)));

        assertThat(source.dependencies())
                .hasSize(2)
                .startsWith(new SchemaSource.Dependency("price.json", "{\"type\":\"number\"}"));
    }

    private static SchemaDefinition json(String text, SchemaReference... references) {
        return SchemaDefinition.of(SchemaType.JSON, text, List.of(references));
    }
}
