package io.chronik.protocol;

import io.chronik.base.Tags;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Carries Chronik's extensions to the Kafka protocol in a tagged field. An empty field in a request asks for the
/// extra data, and the response carries it under the same tag. The data is thus authorized like the request itself,
/// and other brokers ignore the field.
public final class ChronikTaggedField {
    private ChronikTaggedField() {}

    @FunctionalInterface
    public interface Writing {
        void to(DataOutput out) throws IOException;
    }

    @FunctionalInterface
    public interface Reading<T> {
        T from(DataInput in) throws IOException;
    }

    public static <T extends Message> T requestIn(T request) {
        put(request, _ -> {});
        return request;
    }

    public static boolean isRequestedIn(Message request) {
        return read(request, _ -> true).isPresent();
    }

    public static void put(Message message, Writing content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            content.to(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        message.unknownTaggedFields().add(new RawTaggedField(Tags.HISTORY, bytes.toByteArray()));
    }

    public static <T> Optional<T> read(Message message, Reading<T> content) {
        try {
            for (RawTaggedField field : message.unknownTaggedFields()) {
                if (field.tag() == Tags.HISTORY)
                    return Optional.of(content.from(new DataInputStream(new ByteArrayInputStream(field.data()))));
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new Failure("cannot decode the tagged field in a node's response", e);
        }
    }

    public static void writeAll(DataOutput out, Collection<? extends Writing> items) throws IOException {
        out.writeInt(items.size());
        for (Writing item : items) item.to(out);
    }

    public static <T> List<T> readAll(DataInput in, Reading<T> item) throws IOException {
        List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) items.add(item.from(in));
        return items;
    }
}
