package io.chronik.iceberg.state;

import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names the objects that are written for a table in one term of its committer.
public record TableKeys(String storeUrl, String table, String term) {
    /// Terms sort as text: a number, and a token that tells rivals apart.
    public static final String TERM = "[0-9]{10}-[0-9a-f]{16}";

    private static final Pattern OWN = Pattern.compile(".*/(" + TERM + ")-[^/]*?(?:-crc([0-9a-f]{8})\\.parquet)?");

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

    public String urlOf(String key) {
        return storeUrl + "/" + key;
    }

    /// Also takes Hadoop's spellings of a URL.
    public String keyOf(String url) {
        String normal = url.replaceFirst("^s3[an]:", "s3:").replaceFirst("^(file:)?/+", "file:///");
        if (!normal.startsWith(location(storeUrl, table)) || normal.contains("/../"))
            throw TableStopped.diverged(
                    "the table refers to " + url + ", which is not in its directory " + location(storeUrl, table));
        return normal.substring(storeUrl.length() + 1);
    }

    /// Empty for a file that Chronik has not written.
    public static Optional<String> termOf(String key) {
        return group(key, 1);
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
