package io.chronik.schemas.json.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import io.chronik.schemas.json.graph.JsonText;
import java.util.stream.Collectors;

/// Why a value is not valid. networknt's own messages quote the value, so they are not used.
public record JsonViolation(NodePath location, String reason) {
    static JsonViolation of(Error error) {
        String reason = reason(error) + " (" + error.getKeyword() + ")";
        if (error.getDetails() != null && error.getDetails().get(BoundedDialect.CLOSEST) instanceof Error closest) {
            reason += "; in the closest branch, " + of(closest).message();
        }
        return new JsonViolation(error.getInstanceLocation(), reason);
    }

    /// The message, for example `$.items[2].price: must be at least 0 (minimum)`.
    public String message() {
        var path = new StringBuilder("$");
        for (int i = 0; i < location.getNameCount(); i++) {
            String name = location.getName(i);
            if (location.getElement(i) instanceof Integer) path.append('[' + name + ']');
            else if (name.matches("[A-Za-z_$][\\w$]{0,99}")) path.append('.' + name);
            else path.append('[' + JsonText.quoted(name) + ']');
        }
        return path + ": " + reason;
    }

    private static String reason(Error error) {
        JsonNode argument = error.getSchemaNode();
        return switch (error.getKeyword()) {
            case "type" -> "must be of type " + (argument.isArray() ? joined(argument, " or ") : argument.asText());
            case "enum", "const" -> "must be " + JsonText.excerpt(joined(argument, " or "));
            case "minimum" -> "must be at least " + argument.asText();
            case "maximum" -> "must be at most " + argument.asText();
            case "exclusiveMinimum" -> "must be greater than " + argument.asText();
            case "exclusiveMaximum" -> "must be less than " + argument.asText();
            case "multipleOf" -> "must be a multiple of " + argument.asText();
            case "minLength", "minItems", "minProperties" -> "must have a size of at least " + argument.asText();
            case "maxLength", "maxItems", "maxProperties" -> "must have a size of at most " + argument.asText();
            case "pattern" -> "must match " + JsonText.quoted(argument.asText());
            case "uniqueItems" -> "must not have equal items";
            case "required" -> "the property " + property(error) + " is missing";
            case "dependentRequired" -> "a property is missing that " + property(error) + " depends on";
            case "additionalProperties", "unevaluatedProperties", "propertyNames" ->
                "the property " + property(error) + " is not allowed";
            case "items", "unevaluatedItems" -> "has more items than the schema allows";
            case "contains", "minContains", "maxContains" -> "has too few or too many matching items";
            case "anyOf" -> "must match at least one branch";
            case "oneOf" -> "must match exactly one branch";
            default -> "is not allowed";
        };
    }

    private static String property(Error error) {
        return JsonText.quoted(String.valueOf(error.getProperty()));
    }

    private static String joined(JsonNode texts, String separator) {
        return texts.valueStream().limit(50).map(JsonNode::asText).collect(Collectors.joining(separator));
    }
}
