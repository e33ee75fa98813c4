package io.chronik.log.disk;

import io.chronik.log.disk.linux.LinuxCalls;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// The operating system errors that Chronik handles specially. Java exposes only an error's message, which depends
/// on the locale and the libc, so the message is compared with what that libc returns for the errno.
public enum SystemError {
    NOT_PERMITTED(1, "Operation not permitted"),
    IO_ERROR(5, "Input/output error"),
    PERMISSION_DENIED(13, "Permission denied"),
    INVALID_ARGUMENT(22, "Invalid argument"),
    FILE_TABLE_FULL(23, "Too many open files in system"),
    NO_DESCRIPTORS(24, "Too many open files"),
    NO_SPACE(28, "No space left on device"),
    READ_ONLY(30, "Read-only file system"),
    NOT_IMPLEMENTED(38, "Function not implemented"),
    NOT_SUPPORTED(95, "Operation not supported"),
    ADDRESS_IN_USE(98, "Address already in use"),
    ADDRESS_NOT_HERE(99, "Cannot assign requested address"),
    CONNECTION_REFUSED(111, "Connection refused"),
    QUOTA_EXCEEDED(122, "Disk quota exceeded");

    private static final int MAX_CAUSES = 10;

    private final int linuxNumber;

    /// Checked first, and also works where libc cannot be called.
    private final String english;

    SystemError(int linuxNumber, String english) {
        this.linuxNumber = linuxNumber;
        this.english = english;
    }

    /// Whether `thrown` or one of its causes is this error. Any thread. The first call that does not match the
    /// English text takes tens of milliseconds.
    public boolean isCauseOf(Throwable thrown) {
        return isCauseOf(
                thrown,
                number ->
                        LinuxCalls.here().map(calls -> calls.errorText(number)).orElse(""));
    }

    /// The message of `thrown`, with the cause where Java gives only a path.
    public static String describe(Exception thrown) {
        return thrown.getMessage() + (thrown instanceof AccessDeniedException ? ": " + PERMISSION_DENIED.english : "");
    }

    /// Whether the disk or the user's quota is full.
    public static boolean isDiskFull(Throwable thrown) {
        return NO_SPACE.isCauseOf(thrown) || QUOTA_EXCEEDED.isCauseOf(thrown);
    }

    /// Whether the process may not make the call, as under a seccomp filter or a security module.
    static boolean isForbidden(Throwable thrown) {
        return thrown instanceof AccessDeniedException
                || Stream.of(NOT_PERMITTED, NOT_IMPLEMENTED, NOT_SUPPORTED).anyMatch(error -> error.isCauseOf(thrown));
    }

    /// Whether the process or the system has no file descriptor left.
    public static boolean isOutOfDescriptors(Throwable thrown) {
        return NO_DESCRIPTORS.isCauseOf(thrown) || FILE_TABLE_FULL.isCauseOf(thrown);
    }

    /// `texts` returns libc's message for an errno, or an empty string if it is unknown.
    boolean isCauseOf(Throwable thrown, IntFunction<String> texts) {
        if (isSaid(thrown, english)) return true;
        // Each start meets missing files, and must not pay for linking libc.
        if (thrown instanceof NoSuchFileException && thrown.getCause() == null) return false;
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
