package io.chronik.it.requests;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ResponseHeader;

/// The distinct error codes in a response, sorted, each with the path of its field, such as
/// `topics.partitions.error_code=NONE`. This ignores differences in order, and in how brokers respond to
/// duplicates.
final class ErrorCodes {
    private final List<String> found = new ArrayList<>();

    private ErrorCodes() {}

    static List<String> in(Request request, ByteBuffer answer) {
        ResponseHeader.parse(answer, request.key().responseHeaderVersion(request.version()));
        ErrorCodes codes = new ErrorCodes();
        codes.collect(
                request.key().messageType.responseSchemas()[request.version()].read(answer), "");
        return codes.found.stream().distinct().sorted().toList();
    }

    private void collect(Struct struct, String path) {
        for (BoundField field : struct.schema().fields()) {
            String name = field.def.name;
            Object value = struct.get(field);
            if (value instanceof Struct nested) {
                collect(nested, path + name + ".");
            } else if (value instanceof Object[] elements) {
                for (Object element : elements) {
                    if (element instanceof Struct nested) {
                        collect(nested, path + name + ".");
                    }
                }
            } else if (name.equals("error_code")) {
                found.add(path + name + "=" + Errors.forCode((short) value));
            }
        }
    }
}
