package io.chronik.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Scalar;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.TimeText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Checks the strings of a new record that have the format `date` or `date-time`, and respells SQL's timestamps as
/// RFC 3339 requires. Validation takes formats for annotations, but readers take these two for times.
///
/// A string is left alone if any branch of the schema allows other text in its place.
final class TimeFormatCheck {
    private boolean changed;

    private TimeFormatCheck() {}

    /// Returns `json` itself if no string had to change.
    static String apply(DataType type, String json, JsonNode parsed) throws InvalidPayloadException {
        TimeFormatCheck formats = new TimeFormatCheck();
        JsonNode result = formats.visit(List.of(type), parsed, "$");
        return formats.changed ? result.toString() : json;
    }

    private JsonNode visit(List<DataType> types, JsonNode value, String path) throws InvalidPayloadException {
        List<DataType> branches = new ArrayList<>();
        types.forEach(type -> flatten(type, branches));
        if (branches.isEmpty() || branches.contains(Scalar.ANY)) return value;
        if (value.isTextual()) return branches.contains(Scalar.STRING) ? value : time(branches, value, path);
        if (value instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> member : object.properties()) {
                // The keys of a map are record contents, which a message must not have.
                boolean isMap = branches.stream().anyMatch(DataType.MapOf.class::isInstance);
                String place = path + "." + (isMap ? "*" : member.getKey());
                member.setValue(visit(typesOf(member.getKey(), branches), member.getValue(), place));
            }
        } else if (value instanceof ArrayNode array) {
            List<DataType> elements = new ArrayList<>();
            for (DataType branch : branches) if (branch instanceof DataType.ListOf list) elements.add(list.element());
            for (int i = 0; i < array.size(); i++) array.set(i, visit(elements, array.get(i), path + "[" + i + "]"));
        }
        return value;
    }

    private static void flatten(DataType type, List<DataType> branches) {
        if (!(type instanceof DataType.Union union)) branches.add(type);
        else if (union.branches().isEmpty()) branches.add(Scalar.ANY);
        else union.branches().forEach(branch -> flatten(branch, branches));
    }

    private static List<DataType> typesOf(String name, List<DataType> branches) {
        List<DataType> types = new ArrayList<>();
        for (DataType branch : branches) {
            if (branch instanceof DataType.MapOf map) types.add(map.value());
            if (branch instanceof DataType.Struct struct) {
                types.add(struct.members().stream()
                        .filter(member -> member.name().equals(name))
                        .map(DataType.Member::type)
                        .findFirst()
                        .orElse(Scalar.ANY));
            }
        }
        return types;
    }

    private JsonNode time(List<DataType> branches, JsonNode value, String path) throws InvalidPayloadException {
        boolean takesDate = branches.contains(Scalar.DATE);
        boolean takesTimestamp = branches.contains(Scalar.TIMESTAMP);
        if (!takesDate && !takesTimestamp) return value;
        String text = value.textValue();
        try {
            if (takesDate && (!takesTimestamp || text.indexOf(':') < 0)) {
                var _ = LocalDate.parse(text);
                return value;
            }
            if (TimeText.isRfc3339(text)) {
                // RFC 3339 has leap seconds and any number of fractional digits, and java.time has not.
                var _ = TimeText.timestamp(text.replaceFirst("\\.\\d+", "").replaceFirst("(T..:..):60", "$1:59"));
                return value;
            }
            changed = true;
            return TextNode.valueOf(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(TimeText.timestamp(text)));
        } catch (DateTimeException e) {
            throw new InvalidPayloadException(path + ": must be "
                    + (takesTimestamp
                            ? "a timestamp with a time zone, such as 2026-01-31T13:45:00Z"
                            : "a date such as 2026-01-31")
                    + " (format)");
        }
    }
}
