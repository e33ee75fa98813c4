package io.chronik.search.protocol;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// An index that a node is to keep. If anything but the topic's name changes, the index is rebuilt.
///
/// @param isCompacted whether a record replaces earlier ones with its key
/// @param analyzer the value of `chronik.search.analyzer`
/// @param fields the paths of the fields to index; all if empty
public record IndexSpec(
        String topic,
        Uuid topicId,
        boolean isCompacted,
        String analyzer,
        List<String> fields,
        Optional<Vectors> vectors) {
    /// Where the vectors come from: the array in `field`, or the embedding of the texts in `embeddedFields`.
    ///
    /// @param field the name that a `knn` clause uses
    /// @param dimensions if empty, the length of the first valid vector
    /// @param similarity `cosine`, `dot_product` or `l2_norm`
    public record Vectors(String field, List<String> embeddedFields, Optional<Integer> dimensions, String similarity) {}
}
