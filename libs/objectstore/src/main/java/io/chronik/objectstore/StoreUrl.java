package io.chronik.objectstore;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// The location of a store. `toString()` is the normalized URL, which is equal for equal locations.
public sealed interface StoreUrl {
    /// @param prefix empty, or parts separated by `/`, without one at either end
    record Bucket(String name, String prefix) implements StoreUrl {
        @Override
        public String toString() {
            return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix);
        }
    }

    record Directory(Path path) implements StoreUrl {
        @Override
        public String toString() {
            return "file://" + path;
        }
    }

    /// Characters stand for themselves: there is no percent-encoding.
    ///
    /// @throws IllegalArgumentException with a message for the operator, which never repeats credentials
    static StoreUrl parse(String text) {
        String url = text.strip();
        if (url.length() > 700) throw invalid("is longer than 700 characters");
        if (url.chars().anyMatch(c -> c < ' ' || c > '~')) throw invalid("has a character that is not printable ASCII");
        if (url.regionMatches(true, 0, "s3://", 0, 5)) return bucket(url.substring(5));
        if (url.regionMatches(true, 0, "file://", 0, 7)) return directory(url.substring(7));
        if (url.regionMatches(true, 0, "http", 0, 4)) {
            throw invalid("must be s3://BUCKET/PREFIX; the server's address belongs in chronik.storage.s3.endpoint");
        }
        throw invalid("must be s3://BUCKET/PREFIX or file:///DIR");
    }

    private static Bucket bucket(String rest) {
        if (rest.contains("@")) {
            throw invalid(
                    "must not contain credentials; set chronik.storage.s3.access.key.id and chronik.storage.s3.secret.access.key");
        }
        int slash = rest.indexOf('/');
        String name = slash < 0 ? rest : rest.substring(0, slash);
        if (name.contains(":")) {
            throw invalid("must start with the bucket's name; a host and port belong in chronik.storage.s3.endpoint");
        }
        if (!name.matches("[a-z0-9][a-z0-9._-]{1,220}[a-z0-9]") || name.contains("..")) {
            throw invalid(
                    "needs a bucket name of at least 3 lowercase letters, digits, dots and hyphens, with a letter or digit at both ends");
        }
        String prefix = parts(rest.substring(name.length()));
        if (!prefix.matches("[A-Za-z0-9._=/-]*")) {
            throw invalid("has a prefix with characters other than letters, digits and . _ = - /");
        }
        return new Bucket(name, prefix);
    }

    private static Directory directory(String rest) {
        if (!rest.startsWith("/")) throw invalid("needs three slashes and an absolute path, as in file:///mnt/chronik");
        if (rest.contains("%") || rest.contains("?") || rest.contains("#")) {
            throw invalid("must be a plain path, without %, ? or #");
        }
        String path = parts(rest);
        if (path.isEmpty()) throw invalid("must name a directory below the root, as in file:///mnt/chronik");
        if (path.endsWith(" ")) throw invalid("must not end with a space");
        return new Directory(Path.of("/" + path));
    }

    private static String parts(String path) {
        List<String> parts = Arrays.stream(path.split("/", -1))
                .filter(part -> !part.isEmpty())
                .toList();
        if (parts.contains(".") || parts.contains("..")) throw invalid("must not have . or .. as a part of its path");
        return String.join("/", parts);
    }

    private static IllegalArgumentException invalid(String reason) {
        return new IllegalArgumentException("The URL of the object store " + reason + ".");
    }
}
