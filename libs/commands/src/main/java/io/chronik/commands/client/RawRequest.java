package io.chronik.commands.client;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;

/// One request on a socket, without a Kafka client. Blocks for up to the socket's timeout.
final class RawRequest {
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    /// Every broker since Kafka 1.0 supports it.
    private static final short HANDSHAKE_VERSION = 1;

    private RawRequest() {}

    static SaslHandshakeResponse saslHandshake(Socket socket, String mechanism) throws IOException {
        var data = new SaslHandshakeRequestData().setMechanism(mechanism);
        return (SaslHandshakeResponse) call(socket, new SaslHandshakeRequest(data, HANDSHAKE_VERSION));
    }

    /// The response, parsed.
    static AbstractResponse call(Socket socket, AbstractRequest request) throws IOException {
        return AbstractResponse.parseResponse(send(socket, request), header(request));
    }

    /// The bytes of the response.
    static ByteBuffer send(Socket socket, AbstractRequest request) throws IOException {
        ByteBuffer body = request.serializeWithHeader(header(request));
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining());
        socket.getOutputStream().write(frame.putInt(body.remaining()).put(body).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > MAX_RESPONSE_BYTES)
            throw new IOException("invalid response size of " + length + " bytes");
        return ByteBuffer.wrap(in.readNBytes(length));
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "chronik-cli", 1);
    }
}
