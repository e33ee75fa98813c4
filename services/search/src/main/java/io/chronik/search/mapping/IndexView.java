package io.chronik.search.mapping;

import java.io.IOException;
import java.util.List;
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

    /// False if `chronik.search.fields` leaves the path out.
    default boolean isSelected(String path) {
        return true;
    }

    /// Call it after reading, and discard the result if it fails: a file has changed since it was written.
    default void requireIntact() throws IOException {}

    @Override
    void close();

    /// The indexes of a node. Thread-safe.
    interface Source {
        /// The view includes the records that were acknowledged before the call, unless the indexer is behind.
        ///
        /// @throws SearchRefused if the node has no open index of the topic
        IndexView open(String topic);
    }
}
