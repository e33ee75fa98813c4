package io.chronik.registry.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.base.JsonFactories;
import io.chronik.registry.contract.RuleSets;
import io.chronik.registry.contract.SchemaMetadata;
import io.chronik.schemas.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A JSON object in a request, with typed access to its fields. A null field counts as absent.
///
/// @param invalid the error for a field of the wrong type
record JsonBody(JsonNode json, ErrorCode invalid) {
    private static final ObjectMapper MAPPER =
            new ObjectMapper(boundedFactory()).enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    static JsonBody parse(String body, ErrorCode invalid) {
        if (body.length() > RegistryLimits.MAX_BODY_CHARS) {
            throw ErrorCode.SCHEMA_TOO_LARGE.because("The request has " + body.length()
                    + " characters, but the limit is " + RegistryLimits.MAX_BODY_CHARS + ".");
        }
        JsonNode json = read(body.startsWith(BYTE_ORDER_MARK) ? body.substring(1) : body);
        if (json.isMissingNode() || json.isNull())
            throw invalid.because("The request has no body. Send a JSON object.");
        if (!json.isObject()) throw ErrorCode.BAD_REQUEST.because("The request's body must be a JSON object.");
        return new JsonBody(json, invalid);
    }

    Optional<JsonNode> field(String name) {
        return Optional.ofNullable(json.get(name)).filter(value -> !value.isNull());
    }

    /// The empty string if the field is absent.
    String string(String name) {
        JsonNode value = field(name).orElse(null);
        if (value == null) return "";
        if (!value.isTextual()) throw invalid.because("The field '" + name + "' must be a string.");
        return value.asText();
    }

    /// 0 if the field is absent. Also takes a number in a string.
    int integer(String name) {
        return field(name)
                .map(value -> Exchange.integer(value.asText())
                        .orElseThrow(() -> invalid.because("The field '" + name + "' must be a 32-bit integer.")))
                .orElse(0);
    }

    /// False if the field is absent. Also takes a boolean in a string.
    boolean bool(String name) {
        String text = field(name).map(JsonNode::asText).orElse("false");
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) return Boolean.parseBoolean(text);
        throw invalid.because("The field '" + name + "' must be true or false.");
    }

    /// One of the constants, in any case of letters.
    <E extends Enum<E>> E constant(String name, Class<E> type, ErrorCode unknown) {
        String text = field(name).map(JsonNode::asText).orElse("");
        List<E> constants = List.of(type.getEnumConstants());
        return constants.stream()
                .filter(constant -> constant.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> unknown.because("Invalid " + name + ". Use one of "
                        + constants.stream().map(Enum::name).collect(Collectors.joining(", ")) + "."));
    }

    /// Canonical metadata, which is the empty string for `{}`.
    Optional<String> metadata(String name) {
        JsonNode value = field(name).orElse(null);
        try {
            return value == null ? Optional.empty() : Optional.of(SchemaMetadata.canonical(value, name));
        } catch (InvalidSchemaException e) {
            throw invalid.because("Invalid metadata: " + e.getMessage() + ".");
        }
    }

    /// A canonical rule set, which is the empty string for `{}`.
    Optional<String> ruleSet(String name) {
        JsonNode value = field(name).orElse(null);
        try {
            return value == null ? Optional.empty() : Optional.of(RuleSets.canonical(value, name));
        } catch (InvalidSchemaException e) {
            throw ErrorCode.INVALID_RULE_SET.because("Invalid rule set: " + e.getMessage() + ".");
        }
    }

    private static JsonFactory boundedFactory() {
        JsonFactory factory = JsonFactories.create();
        return factory.setStreamReadConstraints(factory.streamReadConstraints()
                .rebuild()
                .maxTokenCount(RegistryLimits.MAX_BODY_TOKENS)
                .build());
    }

    private static JsonNode read(String body) {
        try {
            return MAPPER.readTree(body);
        } catch (StreamConstraintsException e) {
            throw ErrorCode.BAD_REQUEST.because("The request's body is nested too deeply, or has too long a name or"
                    + " number, or more than " + RegistryLimits.MAX_BODY_TOKENS + " JSON tokens.");
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            // After the first colon or bracket, Jackson's messages describe its own classes and settings.
            String reason = String.valueOf(e.getOriginalMessage()).split(":| \\(", 2)[0];
            throw ErrorCode.BAD_REQUEST.because("The request's body is not valid JSON" + place + ": " + reason + ".");
        }
    }
}
