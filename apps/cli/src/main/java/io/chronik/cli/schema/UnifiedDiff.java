package io.chronik.cli.schema;

import io.chronik.admin.schema.SchemaDiff;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.ToIntFunction;

/// Formats a diff as `diff -u` does, without the two lines that name the files. Pure.
final class UnifiedDiff {
    private static final int CONTEXT_LINES = 3;

    private UnifiedDiff() {}

    static List<String> of(List<SchemaDiff.Line> lines) {
        BitSet shown = new BitSet();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).kind() != SchemaDiff.Kind.SAME)
                shown.set(Math.max(0, i - CONTEXT_LINES), Math.min(lines.size(), i + CONTEXT_LINES + 1));
        }
        List<String> printed = new ArrayList<>();
        for (int start = shown.nextSetBit(0); start >= 0; start = shown.nextSetBit(shown.nextClearBit(start))) {
            List<SchemaDiff.Line> hunk = lines.subList(start, shown.nextClearBit(start));
            printed.add("@@ -" + range(hunk, SchemaDiff.Line::oldNumber) + " +"
                    + range(hunk, SchemaDiff.Line::newNumber) + " @@");
            hunk.forEach(line -> printed.add(sign(line.kind()) + line.text()));
        }
        return printed;
    }

    private static String range(List<SchemaDiff.Line> hunk, ToIntFunction<SchemaDiff.Line> number) {
        int[] numbers = hunk.stream().mapToInt(number).filter(each -> each > 0).toArray();
        return (numbers.length == 0 ? 0 : numbers[0]) + "," + numbers.length;
    }

    private static String sign(SchemaDiff.Kind kind) {
        return switch (kind) {
            case SAME -> " ";
            case REMOVED -> "-";
            case ADDED -> "+";
        };
    }
}
