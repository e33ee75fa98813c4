package io.chronik.search.mapping;

import io.chronik.api.history.LogPosition;
import io.chronik.search.protocol.LogSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.index.IndexReader;

/// One topic's index at one moment. It holds files open until it is closed.
public interface IndexView extends AutoCloseable {
    String topic();

    Uuid topicId();

    /// Records that were deleted or replaced are deleted documents. Nothing is stored: see [RecordAddress].
    IndexReader reader();

    Mapping mapping();

    /// The analyzer of all text fields.
    Analyzer analyzer();

    /// Empty if the topic has no vector settings.
    Optional<VectorField> vectors();

    /// Embeds a query's text with the model of the index. Blocks for at most the endpoint's timeout.
    ///
    /// @throws SearchRefused if no endpoint is configured, or it fails
    float[] embed(String text);

    /// Whether the index has reached the end of the log since it was opened.
    boolean isReady();

    /// Why the view may lack records that the log had when it was opened, or have deleted ones. Each is a sentence.
    default List<String> omissions() {
        return List.of();
    }

    /// The view has at least the records below these positions. A partition may be missing.
    List<LogPosition> ends();

    /// What decides the fields of a document, apart from its record: the settings, and the registry's responses. Two
    /// views read records alike unless they have different values for a key.
    default Map<String, String> readings() {
        return Map.of();
    }

    /// How long ago the index last got records of a transaction. It keeps following the index.
    default long transactionAgeMs() {
        return Long.MAX_VALUE;
    }

    /// The paths that the topic's search settings name, and that no record has had.
    default List<String> unmatchedFields() {
        return List.of();
    }

    /// What a schema has renamed a field of the settings to. Any other path stays as it is.
    default String present(String path) {
        return path;
    }

    /// False if `chronik.search.fields` leaves the path out.
    default boolean isSelected(String path) {
        return true;
    }

    /// Call it after reading, and discard the result if it fails: a file has changed since it was written.
    default void requireIntact() throws IOException {}

    @Override
    void close();

    /// The indexes of a node. Thread-safe.
    interface Source extends LogSource {
        /// The view includes the records that were acknowledged before the call, unless the indexer is behind.
        ///
        /// @throws SearchRefused if the node has no open index of the topic
        IndexView open(String topic);
    }
}
