package io.chronik.cli.security.check;

import java.util.Optional;

/// Something that somebody should know.
///
/// @param mend the command that changes it; empty where that is not for a command
record SecurityFinding(Level level, String what, Optional<String> mend) {
    /// `open`: somebody may get at something. `ending`: something stops soon. `note`: worth a look.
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
