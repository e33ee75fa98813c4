package io.chronik.partitions.replica;

import io.chronik.base.Tags;
import io.chronik.log.checkpoint.LogStart;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// The leader's [LogStart] in a response to a follower. The confirmed offset is a tagged field, if it differs.
final class LogStartField {
    private LogStartField() {}

    static PartitionData add(PartitionData response, LogStart start) {
        if (!start.isConfirmed()) {
            response.unknownTaggedFields()
                    .add(new RawTaggedField(
                            Tags.LOG_START,
                            ByteBuffer.allocate(Long.BYTES)
                                    .putLong(start.confirmedOffset())
                                    .array()));
        }
        return response.setLogStartOffset(start.offset());
    }

    static LogStart in(PartitionData response) {
        for (RawTaggedField field : response.unknownTaggedFields()) {
            if (field.tag() == Tags.LOG_START && field.size() == Long.BYTES)
                return new LogStart(
                        response.logStartOffset(), ByteBuffer.wrap(field.data()).getLong());
        }
        return LogStart.confirmed(response.logStartOffset());
    }
}
