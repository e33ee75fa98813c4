package io.chronik.log.disk.linux;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the file system of a directory in Linux's table of mounts, whose lines are:
///
///     id parent major:minor root mount-point options [optional ...] - type source super-options
///
/// Names are compared as bytes. A mount anywhere on the machine can have a name that is not valid in the JVM's
/// encoding of file names, or in any encoding, so none is decoded or made into a [Path].
public final class MountTable {
    public static final String UNKNOWN = "an unknown file system";

    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final Pattern ESCAPED = Pattern.compile("\\\\([0-7]{3})");
    private static final int MOUNT_POINT = 4;

    private MountTable() {}

    /// The type of the file system that holds `directory`, such as `ext4`.
    public static String fileSystemOf(Path directory) throws IOException {
        return fileSystem(
                Files.readAllBytes(MOUNTS), directory.toRealPath().toString().getBytes(LinuxCalls.TEXT));
    }

    /// Equal for the directories of one file system. Follows symbolic links.
    public static Object deviceOf(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }

    /// `path` must be absolute and free of symbolic links.
    static String fileSystem(byte[] table, byte[] path) {
        String wanted = withSlash(new String(path, ISO_8859_1));
        String found = UNKNOWN;
        int longest = 0;
        for (String mount : new String(table, ISO_8859_1).split("\n", -1)) {
            int separator = mount.indexOf(" - ");
            String[] fields = mount.split(" ", MOUNT_POINT + 2);
            if (separator < 0 || fields.length < MOUNT_POINT + 2) continue;
            String point = withSlash(unescaped(fields[MOUNT_POINT]));
            // Of two mounts on the same path, the later one hides the earlier one.
            if (!wanted.startsWith(point) || point.length() < longest) continue;
            longest = point.length();
            found = mount.substring(separator + 3).split(" ", 2)[0];
        }
        return found;
    }

    private static String withSlash(String directory) {
        return directory.endsWith("/") ? directory : directory + "/";
    }

    private static String unescaped(String field) {
        return ESCAPED.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
