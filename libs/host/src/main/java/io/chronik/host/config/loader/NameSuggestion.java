package io.chronik.host.config.loader;

import io.chronik.base.EditDistance;
import java.util.Collection;
import java.util.Optional;

/// Suggests the name that a misspelt one probably stands for.
public final class NameSuggestion {
    private NameSuggestion() {}

    /// The closest of `names`, if at most a third of the letters differ.
    public static Optional<String> closest(String written, Collection<String> names) {
        return closest(written, names, Math.max(2, written.length() / 3));
    }

    /// The closest of `names` within the edit distance `most`.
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

    /// Whether `written` is almost certainly a typo of `name`: the same words, except for a letter or two in long
    /// ones. Short words must match, so `broker.ip` is not a typo of `broker.id`.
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
