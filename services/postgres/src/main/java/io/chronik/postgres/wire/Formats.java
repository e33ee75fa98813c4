package io.chronik.postgres.wire;

import java.util.ArrayList;
import java.util.List;

/// Which parameters or columns are binary. No code means text, and a single code applies to all.
public record Formats(List<Boolean> codes) {
    public static final Formats TEXT = new Formats(List.of());
    public static final Formats BINARY = new Formats(List.of(true));

    public static Formats read(Body body) {
        List<Boolean> codes = new ArrayList<>();
        for (int left = body.count(); left > 0; left--) {
            int code = body.count();
            if (code > 1) throw new PgError(SqlState.PROTOCOL_VIOLATION, "unknown format code " + code);
            codes.add(code == 1);
        }
        return new Formats(codes);
    }

    public void requireFor(int count, String what) {
        if (codes.size() > 1 && codes.size() != count)
            throw new PgError(
                    SqlState.PROTOCOL_VIOLATION, "Bind has " + codes.size() + " formats for " + count + " " + what);
    }

    public boolean isBinary(int index) {
        return !codes.isEmpty() && codes.get(codes.size() == 1 ? 0 : index);
    }
}
