package io.chronik.log.disk;

import java.util.function.IntFunction;

/// What the operating system refuses, where something depends on it. Java tells the text only, in the language of the
/// process and the words of its C library: so it is compared with what that library says for the number.
public enum SystemError {
    PERMISSION_DENIED(13, "Permission denied"),
    INVALID_ARGUMENT(22, "Invalid argument"),
    NO_SPACE(28, "No space left on device"),
    ADDRESS_IN_USE(98, "Address already in use"),
    ADDRESS_NOT_HERE(99, "Cannot assign requested address"),
    CONNECTION_REFUSED(111, "Connection refused"),
    QUOTA_EXCEEDED(122, "Disk quota exceeded");

    private static final int MAX_CAUSES = 10;

    private final int linuxNumber;

    /// Also for where the library can't be asked.
    private final String english;

    SystemError(int linuxNumber, String english) {
        this.linuxNumber = linuxNumber;
        this.english = english;
    }

    /// Whether `thrown`, or what caused it, was thrown for this. Any thread; takes some tens of milliseconds when it is
    /// not in English for the first time.
    public boolean isCauseOf(Throwable thrown) {
        return isCauseOf(
                thrown,
                number ->
                        LinuxCalls.here().map(calls -> calls.errorText(number)).orElse(""));
    }

    /// The medium, or what this user may have of it.
    public static boolean isDiskFull(Throwable thrown) {
        return NO_SPACE.isCauseOf(thrown) || QUOTA_EXCEEDED.isCauseOf(thrown);
    }

    /// `texts` has the library's text for a number; an empty one is unknown.
    boolean isCauseOf(Throwable thrown, IntFunction<String> texts) {
        if (isSaid(thrown, english)) return true;
        String here = texts.apply(linuxNumber);
        return !here.isEmpty() && isSaid(thrown, here);
    }

    private static boolean isSaid(Throwable thrown, String text) {
        Throwable each = thrown;
        for (int i = 0; each != null && i < MAX_CAUSES; i++) {
            if (String.valueOf(each.getMessage()).contains(text)) return true;
            each = each.getCause();
        }
        return false;
    }
}
