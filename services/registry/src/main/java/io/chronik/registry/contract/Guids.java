package io.chronik.registry.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.state.SchemaContent;
import io.chronik.schemas.SchemaReference;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/// Computes a schema's GUID: the MD5 of its text, each reference's name, subject and version (4 bytes), its metadata
/// and its rules. The GUID names a schema and proves nothing, so equal GUIDs do not replace a comparison of contents.
public final class Guids {
    private static final Pattern TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private Guids() {}

    public static UUID of(SchemaContent content) {
        MessageDigest md5 = md5();
        md5.update(content.text().getBytes(UTF_8));
        for (SchemaReference reference : content.references()) {
            md5.update(reference.name().getBytes(UTF_8));
            md5.update(reference.subject().getBytes(UTF_8));
            md5.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(reference.version())
                    .array());
        }
        ContractJson.read(content.metadata()).forEach(part -> update(md5, part));
        ObjectNode ruleSet = ContractJson.read(content.ruleSet());
        for (String phase : RuleSets.PHASES) {
            for (JsonNode rule : ruleSet.path(phase)) rule.forEach(value -> update(md5, value));
        }
        ByteBuffer hash = ByteBuffer.wrap(md5.digest());
        return new UUID(hash.getLong(), hash.getLong());
    }

    /// Parses the usual form with 36 characters.
    public static Optional<UUID> parse(String text) {
        return TEXT.matcher(text).matches() ? Optional.of(UUID.fromString(text)) : Optional.empty();
    }

    /// Hashes names and strings in their canonical order. A flag adds a byte only when it is set.
    private static void update(MessageDigest md5, JsonNode node) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                md5.update(field.getKey().getBytes(UTF_8));
                update(md5, field.getValue());
            }
        } else if (node.isArray()) {
            node.forEach(element -> update(md5, element));
        } else if (node.isTextual()) {
            md5.update(node.asText().getBytes(UTF_8));
        } else if (node.asBoolean()) {
            md5.update((byte) 1);
        }
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime has no MD5, which schema GUIDs need", e);
        }
    }
}
