package io.chronik.admin.schema;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/// The records of the schema registry's topic, for the restore of a single topic. The registry provides it.
public interface SchemaTopicFormat {
    /// The versions of all subjects, given the newest value of every key.
    List<SchemaVersion> versions(Map<ByteBuffer, ByteBuffer> state);

    /// The highest id that each context has had, by the prefix of its subjects.
    Map<String, Integer> lastIds(Map<ByteBuffer, ByteBuffer> state);

    /// The target of each subject that is an alias.
    Map<String, String> aliases(Map<ByteBuffer, ByteBuffer> state);
}
