package io.chronik.admin.record;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.chronik.base.PatternSize;
import io.chronik.protocol.Failure;
import org.jspecify.annotations.Nullable;

/// An RE2 regular expression with a bound on its running time, which is proportional to the pattern's size times
/// the text's size.
final class BoundedRegex {
    /// The limit of that product for one record, which amounts to a few seconds.
    private static final long MAX_STEPS = 500_000_000;

    private final Pattern pattern;

    BoundedRegex(String text) {
        if (PatternSize.isTooLarge(text))
            throw new Failure("/" + text
                    + "/ repeats too much: repetitions may add at most 1000 elements; use fewer or smaller {n,m}");
        try {
            pattern = Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new Failure("/" + text + "/ is not a valid regular expression: " + e.getDescription(), e);
        }
    }

    boolean isIn(@Nullable ByteRange run) {
        if (run == null) return false;
        if ((long) run.size() * pattern.programSize() > MAX_STEPS)
            throw new Failure("/" + pattern + "/ would take too long for a record of " + run.size()
                    + " bytes: its limit is " + MAX_STEPS / pattern.programSize() + " bytes; use a shorter expression");
        return pattern.matcher(run.text()).find();
    }
}
