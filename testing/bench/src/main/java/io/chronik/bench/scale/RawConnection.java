package io.chronik.bench.scale;

import io.chronik.bench.broker.BrokerProcess;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.jspecify.annotations.Nullable;

/// A blocking connection with one request in flight. It connects when it is used, also after a failure, which is an
/// [UncheckedIOException]. The records of a response are valid until the next response.
final class RawConnection implements AutoCloseable {
    private final InetSocketAddress address;
    private @Nullable SocketChannel channel;
    private ByteBuffer received = ByteBuffer.allocateDirect(512);
    private int correlationId;

    RawConnection(BrokerProcess node) {
        address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), node.port());
    }

    /// Recent versions that still have topic names.
    private static short version(ApiKeys api) {
        return switch (api) {
            case PRODUCE -> 11;
            case FETCH, METADATA -> 12;
            case JOIN_GROUP, OFFSET_COMMIT -> 8;
            case FIND_COORDINATOR -> 3;
            default -> 4;
        };
    }

    <T extends ApiMessage> T call(ApiMessage request, T response) {
        send(request);
        return receive(response);
    }

    void send(ApiMessage request) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        RequestHeader header = new RequestHeader(api, version(api), "bench", ++correlationId);
        ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), request, version(api));
        ByteBuffer[] frame = {ByteBuffer.allocate(4).putInt(0, body.remaining()), body};
        try {
            if (channel == null)
                channel = SocketChannel.open(address).setOption(StandardSocketOptions.TCP_NODELAY, true);
            while (body.hasRemaining()) channel.write(frame);
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        }
    }

    /// Fills `response`, and returns it.
    <T extends ApiMessage> T receive(T response) {
        received.clear();
        readTo(4);
        int end = 4 + received.getInt(0);
        if (end > received.capacity())
            received = ByteBuffer.allocateDirect(end + end / 2).put(received.flip());
        readTo(end);
        received.flip().position(4);
        ApiKeys api = ApiKeys.forId(response.apiKey());
        if (ResponseHeader.parse(received, api.responseHeaderVersion(version(api)))
                        .correlationId()
                != correlationId)
            throw new IllegalStateException("a response to " + api + " has the wrong correlation id");
        response.read(new ByteBufferAccessor(received), version(api));
        return response;
    }

    private void readTo(int end) {
        try {
            while (received.position() < end) {
                if (channel == null || channel.read(received) < 0)
                    throw new EOFException(address + " closed the connection");
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        }
    }

    /// False for an error that a client retries. Throws any other.
    static boolean succeeded(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        if (error.exception() instanceof RetriableException) return false;
        error.maybeThrow();
        return true;
    }

    @Override
    public void close() {
        try (var _ = channel) {
            channel = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
