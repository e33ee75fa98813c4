package io.chronik.iceberg.state;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names the objects that are written for a table in one term of its committer.
public record TableKeys(String storeUrl, String table, String term) {
    /// Terms sort as text: a number, and a token that tells rivals apart.
    public static final String TERM = "[0-9]{10}-[0-9a-f]{16}";

    private static final Pattern OWN = Pattern.compile(".*/(" + TERM + ")-[^/]*?(?:-crc([0-9a-f]{8})\\.parquet)?");

    /// `VERSION-UUID.metadata.json`. The UUID has the term, and the version 8, which tells it from a random one.
    private static final Pattern VERSIONED = Pattern.compile(
            ".*/[0-9]{10}-([0-9]{8})-([0-9]{2})[0-9a-f]{2}-8[0-9a-f]{3}-([0-9a-f]{4})-([0-9a-f]{12})\\.metadata\\.json");

    public static String location(String storeUrl, String table) {
        return storeUrl + "/iceberg/tables/" + table;
    }

    public String prefix() {
        return keyOf(location(storeUrl, table)) + "/";
    }

    /// DuckDB writes no checksums, so the name has one.
    public String data(UUID unique, int crc32c) {
        return prefix() + "data/" + term + "-" + unique + "-crc"
                + HexFormat.of().toHexDigits(crc32c) + ".parquet";
    }

    public String metadata(String name) {
        return prefix() + "metadata/" + term + "-" + name;
    }

    /// The metadata file after `previous`. Its version is the term's number plus a count of files, so it is above
    /// those that earlier terms have left uncommitted, and above all names that begin with a term.
    public String nextVersion(Optional<String> previous, UUID unique) {
        long count = previous.flatMap(url -> termOf(url).map(its -> leadingNumber(url) - leadingNumber(its)))
                .orElse(0L);
        String random = unique.toString();
        String uuid = String.join(
                "-",
                term.substring(0, 8),
                term.substring(8, 10) + random.substring(0, 2),
                "8" + random.substring(2, 5),
                term.substring(11, 15),
                term.substring(15));
        return String.format(
                Locale.ROOT, "%smetadata/%010d-%s.metadata.json", prefix(), leadingNumber(term) + count + 1, uuid);
    }

    public static boolean isVersioned(String url) {
        return VERSIONED.matcher(url).matches();
    }

    private static long leadingNumber(String path) {
        int start = path.lastIndexOf('/') + 1;
        return Long.parseLong(path.substring(start, path.indexOf('-', start)));
    }

    public String urlOf(String key) {
        return storeUrl + "/" + key;
    }

    /// The key of a URL, which may have one of Hadoop's spellings.
    public String keyOf(String url) {
        String normal = url.replaceFirst("^s3[an]:", "s3:").replaceFirst("^(file:)?/+", "file:///");
        if (!(normal + "/").startsWith(location(storeUrl, table) + "/") || normal.contains("/../"))
            throw TableStopped.diverged(
                    "the table refers to " + url + ", which is not in its directory " + location(storeUrl, table));
        return normal.substring(storeUrl.length() + 1);
    }

    /// Empty for a file that Chronik has not written.
    public static Optional<String> termOf(String key) {
        Matcher versioned = VERSIONED.matcher(key);
        return versioned.matches() ? Optional.of(versioned.replaceFirst("$1$2-$3$4")) : group(key, 1);
    }

    public static Optional<Integer> crc32cOf(String key) {
        return group(key, 2).map(HexFormat::fromHexDigits);
    }

    /// Whether a successor has written the object, and may yet commit it.
    public boolean isOfLaterTerm(String key) {
        return termOf(key).filter(other -> other.compareTo(term) > 0).isPresent();
    }

    private static Optional<String> group(String key, int group) {
        return Optional.of(OWN.matcher(key)).filter(Matcher::matches).map(matcher -> matcher.group(group));
    }
}
