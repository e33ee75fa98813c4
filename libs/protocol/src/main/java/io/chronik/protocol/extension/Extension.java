package io.chronik.protocol.extension;

import java.util.Optional;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// A request and its response that Kafka's protocol has no API for. Both travel in a tagged field of DescribeCluster,
/// and an error in that response's own error fields. A broker that does not know the tag responds without it.
///
/// @param feature what a broker without the extension lacks, for messages, such as `cluster links`
public record Extension<Q, A>(int tag, String feature, Codec<Q> requests, Codec<A> responses) {

    /// @param response empty if the broker reports an error, or does not know the extension
    public record Reply<A>(Optional<A> response, DescribeClusterResponseData carrier) {
        /// The response, unless the broker reports an error, which is thrown.
        public Optional<A> checked() {
            if (carrier.errorCode() == Errors.NONE.code()) return response;
            throw Errors.forCode(carrier.errorCode()).exception(carrier.errorMessage());
        }
    }

    /// An extension with [JSON][Codec.Json]. An unknown field of a request is an error, because the node would
    /// otherwise ignore what the client asked for.
    public Extension(int tag, String feature, Class<Q> requestType, Class<A> responseType) {
        this(tag, feature, new Codec.Json<>(requestType, false), new Codec.Json<>(responseType, true));
    }

    public DescribeClusterRequestData request(Q request) {
        return withField(new DescribeClusterRequestData(), requests.write(request));
    }

    public DescribeClusterResponseData response(A response) {
        return withField(new DescribeClusterResponseData(), responses.write(response));
    }

    /// @throws MalformedMessage also if `carrier` lacks the field
    public Q requestIn(Message carrier) {
        return requests.read(fieldIn(carrier).orElseThrow(() -> new MalformedMessage("the tagged field is missing")));
    }

    /// Empty if the broker does not know the extension.
    ///
    /// @throws MalformedMessage if the field cannot be read
    public Optional<A> responseIn(DescribeClusterResponseData carrier) {
        return fieldIn(carrier).map(responses::read);
    }

    public Reply<A> replyIn(DescribeClusterResponseData carrier) {
        return new Reply<>(responseIn(carrier), carrier);
    }

    private <T extends Message> T withField(T carrier, byte[] bytes) {
        carrier.unknownTaggedFields().add(new RawTaggedField(tag, bytes));
        return carrier;
    }

    public Optional<byte[]> fieldIn(Message carrier) {
        return carrier.unknownTaggedFields().stream()
                .filter(field -> field.tag() == tag)
                .findFirst()
                .map(RawTaggedField::data);
    }
}
