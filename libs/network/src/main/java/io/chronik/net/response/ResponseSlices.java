package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;

/// The log slices in a response. Only Fetch and ShareFetch responses have any.
final class ResponseSlices {
    private ResponseSlices() {}

    static int sizeBytes(AbstractResponse response) {
        return sum(response, LogSlice::sizeBytes);
    }

    static void close(AbstractResponse response) {
        var _ = sum(response, slice -> {
            slice.close();
            return 0;
        });
    }

    private static int sum(AbstractResponse response, ToIntFunction<LogSlice> each) {
        int sum = 0;
        if (response instanceof FetchResponse fetch) {
            for (var topic : fetch.data().responses())
                for (var partition : topic.partitions())
                    if (partition.records() instanceof SliceRecords(LogSlice slice)) sum += each.applyAsInt(slice);
        } else if (response instanceof ShareFetchResponse fetch) {
            for (var topic : fetch.data().responses())
                for (var partition : topic.partitions())
                    if (partition.records() instanceof SliceRecords(LogSlice slice)) sum += each.applyAsInt(slice);
        }
        return sum;
    }
}
