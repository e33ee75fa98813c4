package io.chronik.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.postgres.wire.Replies.Fields;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.StringJoiner;

/// Sends messages that no driver would, and names the replies.
final class RawClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;
    byte[] cancelKey = {};

    RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    static RawClient ready(int port) throws IOException {
        RawClient client = new RawClient(port);
        assertThat(client.start(0).replies()).endsWith("Z:I");
        return client;
    }

    RawClient start(int minorVersion) throws IOException {
        return untyped(new Fields()
                .int16(3)
                .int16(minorVersion)
                .string("user")
                .string("alice")
                .int8(0));
    }

    RawClient untyped(Fields body) throws IOException {
        return raw(new Fields().int32(body.toBytes().length + 4).raw(body.toBytes()));
    }

    RawClient send(char type, Fields body) throws IOException {
        return raw(new Fields().int8(type)).untyped(body);
    }

    RawClient raw(Fields bytes) throws IOException {
        socket.getOutputStream().write(bytes.toBytes());
        return this;
    }

    RawClient query(String text) throws IOException {
        return send('Q', new Fields().string(text));
    }

    /// Parse, Bind and Execute, all unnamed.
    RawClient extended(String text, int maxRows) throws IOException {
        send('P', new Fields().string("").string(text).int16(0));
        return send('B', new Fields().string("").string("").int16(0).int32(0)).execute(maxRows);
    }

    RawClient execute(int maxRows) throws IOException {
        return send('E', new Fields().string("").int32(maxRows));
    }

    RawClient sync() throws IOException {
        return send('S', new Fields());
    }

    int readByte() throws IOException {
        return in.read();
    }

    /// The types of the messages up to ReadyForQuery or `closed`, with SQLSTATEs and the transaction's status.
    String replies() throws IOException {
        StringJoiner all = new StringJoiner(" ");
        for (int type = in.read(); type >= 0; type = in.read()) {
            byte[] body = in.readNBytes(in.readInt() - 4);
            String text = new String(body, UTF_8);
            if (type == 'Z') return all.add("Z:" + text).toString();
            if (type == 'K') cancelKey = body;
            if (type == 'E')
                all.add("E:" + text.substring(text.indexOf("\0C") + 2).substring(0, 5));
            else if (type != 'S') all.add(Character.toString(type));
        }
        return all.add("closed").toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
