package io.chronik.admin.group;

import io.chronik.protocol.ChronikTaggedField;
import io.chronik.protocol.NodeClient;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;

/// The events and lag samples that a group's coordinator has recorded, oldest first. The history starts over when
/// the coordinator moves to another node.
public record GroupHistory(List<Event> timeline, List<Lag> lags) implements ChronikTaggedField.Writing {
    public static final GroupHistory NONE = new GroupHistory(List.of(), List.of());

    /// `event` is `joined`, `rejoined`, `left`, `fenced`, `expired`, `reset` or `waiting`.
    public record Event(long timeMs, String event, String memberId, String clientId, String host, String reason)
            implements ChronikTaggedField.Writing {
        @Override
        public void to(DataOutput out) throws IOException {
            out.writeLong(timeMs);
            for (String text : List.of(event, memberId, clientId, host, reason)) out.writeUTF(text);
        }

        static Event from(DataInput in) throws IOException {
            return new Event(in.readLong(), in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF(), in.readUTF());
        }
    }

    /// The total lag over all partitions.
    public record Lag(long timeMs, long records) implements ChronikTaggedField.Writing {
        @Override
        public void to(DataOutput out) throws IOException {
            out.writeLong(timeMs);
            out.writeLong(records);
        }

        static Lag from(DataInput in) throws IOException {
            return new Lag(in.readLong(), in.readLong());
        }
    }

    /// Empty if the coordinator records no history.
    public static Optional<GroupHistory> of(NodeClient nodeClient, ConsumerGroupDescription group) {
        if (group.coordinator() == null) return Optional.empty();
        var asked = ChronikTaggedField.requestIn(new DescribeGroupsRequestData().setGroups(List.of(group.groupId())));
        var response = nodeClient.send(
                group.coordinator(), new DescribeGroupsRequest.Builder(asked), DescribeGroupsResponse.class);
        return response.data().groups().stream()
                .findFirst()
                .flatMap(described -> ChronikTaggedField.read(
                        described,
                        in -> new GroupHistory(
                                ChronikTaggedField.readAll(in, Event::from),
                                ChronikTaggedField.readAll(in, Lag::from))));
    }

    @Override
    public void to(DataOutput out) throws IOException {
        ChronikTaggedField.writeAll(out, timeline);
        ChronikTaggedField.writeAll(out, lags);
    }
}
