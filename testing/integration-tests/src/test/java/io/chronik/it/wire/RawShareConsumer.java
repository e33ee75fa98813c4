package io.chronik.it.wire;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;

/// The requests of one member of a share group, for partition 0 of its topics.
public record RawShareConsumer(String group, String member, List<Uuid> topics) {
    private static final List<Byte> ACCEPT = List.of((byte) 1);

    public ShareFetchRequestData fetch(int epoch) {
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch)
                .setMinBytes(1)
                .setMaxRecords(100)
                .setBatchSize(100);
        for (Uuid id : topics) {
            var topic = new ShareFetchRequestData.FetchTopic().setTopicId(id);
            topic.partitions().add(new ShareFetchRequestData.FetchPartition());
            request.topics().add(topic);
        }
        return request;
    }

    /// Accepts offset 0.
    public ShareFetchRequestData fetchAndAccept(int epoch) {
        ShareFetchRequestData request = fetch(epoch);
        var batch = new ShareFetchRequestData.AcknowledgementBatch().setAcknowledgeTypes(ACCEPT);
        for (var topic : request.topics())
            topic.partitions().forEach(partition -> partition.setAcknowledgementBatches(List.of(batch)));
        return request;
    }

    /// Accepts offset 0.
    public ShareAcknowledgeRequestData accept(int epoch) {
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch);
        var batch = new ShareAcknowledgeRequestData.AcknowledgementBatch().setAcknowledgeTypes(ACCEPT);
        for (Uuid id : topics) {
            var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(id);
            topic.partitions()
                    .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                            .setAcknowledgementBatches(List.of(batch)));
            request.topics().add(topic);
        }
        return request;
    }
}
