package io.chronik.cli.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Writes records with their keys and values unchanged. `Terminal` escapes them if the output is a terminal.
record RecordPrinter(Rendering rendering, OutputStream out) {
    /// The bytes to print for a record.
    interface Rendering {
        byte[] print(ShownRecord shown);
    }

    private static final byte[] NOTHING = new byte[0];

    static final Rendering JSON = shown -> (RecordJson.line(shown) + "\n").getBytes(UTF_8);
    static final Rendering VALUE = shown -> {
        ConsumerRecord<byte[], byte[]> record = shown.record();
        byte[] value = record.value() == null ? NOTHING : record.value();
        byte[] line = java.util.Arrays.copyOf(value, value.length + 1);
        line[value.length] = '\n';
        return line;
    };

    void print(ShownRecord shown) throws IOException {
        out.write(rendering.print(shown));
    }

    void flush() throws IOException {
        out.flush();
    }
}
