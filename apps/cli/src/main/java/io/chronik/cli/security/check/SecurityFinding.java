package io.chronik.cli.security.check;

import java.util.Optional;

/// One finding of `chronik security check`. The component and level names are part of the JSON output.
///
/// @param mend the command or action that fixes it; empty if the finding is only informational
record SecurityFinding(Level level, String what, Optional<String> mend) {
    /// `open`: something is unsecured. `ending`: a certificate expires soon. `note`: worth a review.
    enum Level {
        open,
        ending,
        note
    }

    static SecurityFinding open(String what, String mend) {
        return new SecurityFinding(Level.open, what, Optional.of(mend));
    }

    static SecurityFinding ending(String what, String mend) {
        return new SecurityFinding(Level.ending, what, Optional.of(mend));
    }

    static SecurityFinding note(String what, String mend) {
        return new SecurityFinding(Level.note, what, Optional.of(mend));
    }

    static SecurityFinding note(String what) {
        return new SecurityFinding(Level.note, what, Optional.empty());
    }
}
