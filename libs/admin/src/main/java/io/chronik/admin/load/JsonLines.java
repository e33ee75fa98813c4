package io.chronik.admin.load;

import io.chronik.admin.schema.RecordEncoder;
import io.chronik.protocol.Failure;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One JSON value on each line. Blank lines are skipped.
///
/// @param encoder null to keep the text
public record JsonLines(InputFile input, @Nullable RecordEncoder encoder) implements RecordSource {
    @Override
    public Cursor open() {
        TextCursor text = input.open();
        return () -> {
            while (text.peek() != TextCursor.END) {
                long line = text.line();
                String json = text.takeLine().strip();
                if (!json.isEmpty()) return Optional.of(new Entry(null, value(json, line)));
            }
            return Optional.empty();
        };
    }

    private byte[] value(String json, long line) {
        JsonSyntax.problem(json).ifPresent(problem -> {
            boolean continues = "{[,".indexOf(json.charAt(json.length() - 1)) >= 0;
            throw new Failure("line " + line + " is not valid JSON: " + problem
                    + (continues
                            ? "; put each record on one line, with `jq -c .`, or `jq -c '.[]'` for an array"
                            : ""));
        });
        try {
            return encoder == null ? json.getBytes(StandardCharsets.UTF_8) : encoder.encode(json);
        } catch (Failure e) {
            throw new Failure("line " + line + " " + e.getMessage(), e);
        }
    }
}
