package io.chronik.server.metrics;

import io.chronik.server.quorum.transport.MeteredTransport;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/// What this node asks others for the metadata quorum's sake, and their answers. Bytes are those of the messages,
/// without headers.
final class RaftChannelMeters implements MeteredTransport.Meter {
    private static final String PREFIX = "kafka_server_raftchannelmetrics_";

    private final LongAdder requests = new LongAdder();
    private final LongAdder answers = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();

    void collect(MetricFamilies families) {
        families.counter(PREFIX + "request", "Requests to other voters.", requests.sum());
        families.counter(PREFIX + "response", "Answers of other voters.", answers.sum());
        families.counter(PREFIX + "outgoing_byte", "Bytes of requests to other voters.", bytesOut.sum());
        families.counter(PREFIX + "incoming_byte", "Bytes of answers of other voters.", bytesIn.sum());
    }

    @Override
    public void onRequest(ApiMessage request) {
        requests.increment();
        bytesOut.add(sizeBytes(request));
    }

    @Override
    public void onResponse(ApiMessage answer) {
        answers.increment();
        bytesIn.add(sizeBytes(answer));
    }

    /// 0 for the rare one that the newest version of its kind can't say. Counting must not stop the quorum.
    private static int sizeBytes(ApiMessage message) {
        try {
            return message.size(new ObjectSerializationCache(), message.highestSupportedVersion());
        } catch (UnsupportedVersionException older) {
            return 0;
        }
    }
}
