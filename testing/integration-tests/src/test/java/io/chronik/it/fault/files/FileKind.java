package io.chronik.it.fault.files;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// A kind of file in a data directory.
///
/// @param name its path without ids and numbers
/// @param group files that are repaired from one another, so that only one of them is damaged at a time
record FileKind(String name, String group) {
    private static final String OF_LOG =
            "(N\\.(log|index|timeindex|txnindex)|(start-)?producers\\.snapshot|partition\\.metadata"
                    + "|(leader-epoch|log-start-offset|cleaner-offset|cleaner-state|recovery-point)-checkpoint(\\.closed)?)";

    /// Files that are being written or deleted, those that are only kept for inspection, and an empty mark that is
    /// there only for a moment after a start.
    private static final Pattern NEVER_READ = Pattern.compile(
            "(damaged|quarantine)/.*|.*\\.(tmp|new|part|deleted|cleaned)(/.*)?|.*/(compaction-swap|unconfirmed-epochs)");

    /// Fails for a file that is not listed here.
    static Optional<FileKind> of(Path relative) {
        String name = relative.toString()
                .replaceAll("(?<=^partitions/)[^/]+|(?<=/)[\\w-]{22}(?=/)", "ID")
                .replaceAll("\\d+", "N");
        if (NEVER_READ.matcher(relative.toString()).matches()) return Optional.empty();
        return Optional.of(new FileKind(name, group(name, relative)));
    }

    private static String group(String name, Path relative) {
        if (name.matches("partitions/ID/" + OF_LOG)) return relative.getName(1).toString();
        if (name.matches("metadata-progress|peers|metadata/[^/]+/(quorum-state|N-N\\.checkpoint|" + OF_LOG + ")"))
            return "metadata";
        if (name.matches("node\\.properties(\\.copy)?")) return "identity";
        if (name.matches("tls/(node\\.key|certificate\\.pem|authorities\\.pem|security|copy)")) return "tls";
        if (name.matches("commit-journal|high-watermarks|closed-logs|clean-shutdown")) return "logs";
        if (name.matches("lock|birth-time|bootstrapped|directory\\.metadata|disk-probe|scrub-progress")) return name;
        if (name.matches("(sql|search)/.*")) return relative.getName(0).toString();
        throw new AssertionError("a new kind of file; make sure that it heals, and list it in FileKind: " + relative);
    }
}
