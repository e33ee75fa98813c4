package io.chronik.admin.schema;

import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.TypedReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a soft-deleted version still resolves the records of an earlier one. Pure.
///
/// A version is deleted either to take it back, or to tidy up. In the second case, the next version builds on its
/// renames, and without them a field's values would be under two names. Protobuf's numbers need no such link.
///
/// @param between the versions that resolve the records before the deleted one
record DeletedRenames(ParsedSchema schema, List<ParsedSchema> between) {
    /// Whether `deleted` renames fields, and `next` knows none of them by the earlier name.
    boolean areKept(ParsedSchema deleted, ParsedSchema next) {
        if (Stream.of(schema, deleted, next).anyMatch(each -> each.type() != SchemaType.AVRO)) return false;
        try {
            Set<List<String>> renamed = renamedBy(deleted);
            Set<List<String>> claimed = renamedBy(next);
            var names = new FieldRenames(List.of(new FieldRenames.Version(
                    "", Set.of(), next.typedReader(List.of(), List.of()).dataType(), Map.of())));
            for (List<String> path : renamed) {
                for (int length = 1; length <= path.size(); length++)
                    if (claimed.contains(path.subList(0, length))) return false;
                List<String> steps = path.stream()
                        .filter(step -> !step.equals(FormChange.ELEMENTS))
                        .toList();
                if (names.find(steps).isPresent()) return false;
            }
            return !renamed.isEmpty();
        } catch (InvalidPayloadException _) {
            return false;
        }
    }

    private Set<List<String>> renamedBy(ParsedSchema version) throws InvalidPayloadException {
        TypedReader before = schema.typedReader(List.of(), between);
        List<ParsedSchema> all =
                Stream.concat(between.stream(), Stream.of(version)).toList();
        return schema.typedReader(List.of(), all).changeSince(before).renames().keySet();
    }
}
