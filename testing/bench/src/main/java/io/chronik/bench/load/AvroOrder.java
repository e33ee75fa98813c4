package io.chronik.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// An Avro record of 1 KiB in the registry's wire format. It has about a hundred fields, because a single large
/// field would cost almost nothing to validate.
public final class AvroOrder {
    public static final String SCHEMA = """
            {"type": "record", "name": "Order", "namespace": "bench", "fields": [
              {"name": "id", "type": "long"},
              {"name": "customer", "type": "string"},
              {"name": "status", "type": {"type": "enum", "name": "Status", "symbols": ["NEW", "PAID", "SENT"]}},
              {"name": "items", "type": {"type": "array", "items": {"type": "record", "name": "Item", "fields": [
                {"name": "sku", "type": "string"},
                {"name": "title", "type": "string"},
                {"name": "quantity", "type": "int"},
                {"name": "price", "type": "double"},
                {"name": "coupon", "type": ["null", "string"]}]}}},
              {"name": "note", "type": "string"}]}""";

    private static final int SIZE_BYTES = 1024;
    private static final int ITEMS = 18;

    private AvroOrder() {}

    public static byte[] encode(int schemaId) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ByteBuffer.allocate(5).put((byte) 0).putInt(schemaId).array());
        writeLong(out, 1_234_567_890L);
        writeString(out, "customer@example.com");
        writeLong(out, 1);
        writeLong(out, ITEMS);
        for (int i = 0; i < ITEMS; i++) {
            writeString(out, "SKU-" + (100_000 + i));
            writeString(out, "Article number " + i + ", blue");
            writeLong(out, i + 1);
            out.writeBytes(ByteBuffer.allocate(Double.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putDouble(9.99 + i)
                    .array());
            writeLong(out, i % 2);
            if (i % 2 == 1) writeString(out, "SPRING");
        }
        writeLong(out, 0);
        writeString(out, "n".repeat(SIZE_BYTES - out.size() - 2)); // Its length takes two bytes.
        if (out.size() != SIZE_BYTES) throw new IllegalStateException("the order has " + out.size() + " bytes");
        return out.toByteArray();
    }

    private static void writeString(ByteArrayOutputStream out, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        writeLong(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static void writeLong(ByteArrayOutputStream out, long notNegative) {
        long zigzag = notNegative << 1;
        for (; zigzag > 0x7f; zigzag >>>= 7) out.write((int) (zigzag & 0x7f) | 0x80);
        out.write((int) zigzag);
    }
}
