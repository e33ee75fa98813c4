package io.chronik.server.config.loader;

import io.chronik.base.EditDistance;
import java.util.Collection;
import java.util.Optional;

/// Finds the name that was probably meant.
public final class NameSuggestion {
    private NameSuggestion() {}

    /// The closest of `names`, when it is close enough to be a slip: a third of the letters may differ.
    public static Optional<String> closest(String written, Collection<String> names) {
        return closest(written, names, Math.max(2, written.length() / 3));
    }

    /// The closest of `names` at which at most `most` letters differ.
    public static Optional<String> closest(String written, Collection<String> names, int most) {
        int least = most + 1;
        String closest = null;
        for (String name : names) {
            if (Math.abs(name.length() - written.length()) >= least) continue;
            int distance = EditDistance.between(written, name);
            if (distance < least) {
                least = distance;
                closest = name;
            }
        }
        return Optional.ofNullable(closest);
    }

    /// Whether `written` can hardly be anything but `name` with a slip: word for word the same, but for a letter or two
    /// in a long one. Short words that differ are other words: `broker.ip` is not `broker.id`.
    public static boolean isSlip(String written, String name) {
        String[] writtenWords = written.split("\\.", -1);
        String[] words = name.split("\\.", -1);
        if (writtenWords.length != words.length) return false;
        for (int i = 0; i < words.length; i++) {
            int most = Math.min(2, Math.min(words[i].length(), writtenWords[i].length()) / 4);
            if (EditDistance.between(writtenWords[i], words[i]) > most) return false;
        }
        return true;
    }
}
