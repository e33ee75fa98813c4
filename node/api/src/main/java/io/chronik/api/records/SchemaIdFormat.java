package io.chronik.api.records;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// What a recovery or a restore needs to know of the schema registry's topic. It is found by `ServiceLoader`.
public interface SchemaIdFormat {
    /// The records that make each context skip `count` ids, given the newest value of every key.
    List<SimpleRecord> skip(Map<ByteBuffer, ByteBuffer> state, int count);
}
