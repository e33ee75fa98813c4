package io.chronik.host.isolation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

/// Reads the chain of causes of a failure.
public final class Causes {
    /// A chain can be circular.
    private static final int MAX_DEPTH = 20;

    private static final int MAX_CHARS = 500;

    private Causes() {}

    /// Whether code could not be loaded. That comes from the installation and not from a request, and the JVM does not
    /// try again.
    public static boolean isLinkage(Throwable failure) {
        return chain(failure)
                .anyMatch(each -> each instanceof LinkageError || each instanceof ServiceConfigurationError);
    }

    /// Whether a new JVM may not meet this linkage error. Libraries that unpack native code fail so on a full disk.
    public static boolean mayPass(Throwable failure) {
        Throwable root = root(failure);
        return root instanceof IOException || root instanceof ExceptionInInitializerError;
    }

    /// One line with the root cause.
    public static String describe(Throwable failure) {
        return oneLine(root(failure).toString());
    }

    public static Throwable root(Throwable failure) {
        return chain(failure).toList().getLast();
    }

    static String oneLine(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "..." : line;
    }

    private static Stream<Throwable> chain(Throwable failure) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable at = failure; at != null && chain.size() < MAX_DEPTH; at = at.getCause()) chain.add(at);
        return chain.stream();
    }
}
