package io.chronik.server.net.response;

import io.chronik.log.read.LogSlice;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;

/// The log slices in a response. Only a Fetch response has any.
final class ResponseSlices {
    private ResponseSlices() {}

    static int sizeBytes(AbstractResponse response) {
        if (!(response instanceof FetchResponse fetch)) return 0;
        int bytes = 0;
        for (FetchableTopicResponse topic : fetch.data().responses())
            for (PartitionData partition : topic.partitions())
                if (partition.records() instanceof SliceRecords(LogSlice slice)) bytes += slice.sizeBytes();
        return bytes;
    }

    static void close(AbstractResponse response) {
        if (!(response instanceof FetchResponse fetch)) return;
        for (FetchableTopicResponse topic : fetch.data().responses())
            for (PartitionData partition : topic.partitions())
                if (partition.records() instanceof SliceRecords(LogSlice slice)) slice.close();
    }
}
