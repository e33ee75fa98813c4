package io.chronik.registry.state;

import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import java.util.List;

/// Everything that makes up a schema's identity: equal contents get the same id.
///
/// @param metadata canonical JSON, or empty
/// @param ruleSet canonical JSON, or empty
public record SchemaContent(
        SchemaType type, String text, List<SchemaReference> references, String metadata, String ruleSet) {
    public SchemaContent {
        references = List.copyOf(references);
    }

    public SchemaContent withText(String otherText) {
        return new SchemaContent(type, otherText, references, metadata, ruleSet);
    }

    public SchemaContent withContract(String otherMetadata, String otherRuleSet) {
        return new SchemaContent(type, text, references, otherMetadata, otherRuleSet);
    }
}
