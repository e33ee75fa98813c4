package io.chronik.commands.output;

import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/// Prints the properties of one object, one per line: the name, then the value starting at column `width`.
public record Fields(PrintWriter out, int width) {
    /// Prints `-` for a null or empty value.
    public void print(String name, @Nullable Object value) {
        String text = value == null ? "" : value.toString();
        out.println(name + " ".repeat(width - name.length()) + (text.isEmpty() ? "-" : OneLine.of(text)));
    }
}
