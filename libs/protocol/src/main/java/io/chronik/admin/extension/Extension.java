package io.chronik.admin.extension;

import java.util.Optional;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// A request and its response that Kafka's protocol has no API for. Both travel as JSON in a tagged field of
/// DescribeCluster, and an error in that response's own error fields. A broker that does not know the tag responds
/// without it.
///
/// The names of the records and their components are the wire format. A later release may add components that are
/// `Optional` or collections; any other change needs a new tag.
///
/// @param feature what a broker without the extension lacks, for messages, such as `cluster links`
/// @param requestType a record, or a sealed interface of records, of the types that [RecordWriter] lists
public record Extension<Q, A>(int tag, String feature, Class<Q> requestType, Class<A> responseType) {
    public DescribeClusterRequestData request(Q request) {
        return withField(new DescribeClusterRequestData(), RecordWriter.write(requestType, request));
    }

    public DescribeClusterResponseData response(A response) {
        return withField(new DescribeClusterResponseData(), RecordWriter.write(responseType, response));
    }

    /// An unknown field is an error, because the node would otherwise ignore what the client asked for.
    ///
    /// @throws MalformedMessage also if `carrier` lacks the field
    public Q requestIn(DescribeClusterRequestData carrier) {
        byte[] json = fieldIn(carrier).orElseThrow(() -> new MalformedMessage("the tagged field is missing"));
        return RecordReader.read(requestType, json, RecordReader.UnknownFields.REJECT);
    }

    /// Empty if the broker does not know the extension.
    ///
    /// @throws MalformedMessage if the field cannot be read
    public Optional<A> responseIn(DescribeClusterResponseData carrier) {
        return fieldIn(carrier).map(json -> RecordReader.read(responseType, json, RecordReader.UnknownFields.SKIP));
    }

    private <T extends Message> T withField(T carrier, byte[] json) {
        carrier.unknownTaggedFields().add(new RawTaggedField(tag, json));
        return carrier;
    }

    private Optional<byte[]> fieldIn(Message carrier) {
        return carrier.unknownTaggedFields().stream()
                .filter(field -> field.tag() == tag)
                .findFirst()
                .map(RawTaggedField::data);
    }
}
