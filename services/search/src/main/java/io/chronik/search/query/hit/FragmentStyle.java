package io.chronik.search.query.hit;

import io.chronik.search.query.request.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The options of `highlight` for one field, and the fragments that they make of a text.
///
/// @param maxFragments 0 for the whole text
/// @param noMatchChars how much of a text without matches is returned
record FragmentStyle(
        String preTag,
        String postTag,
        boolean escapesHtml,
        int fragmentChars,
        int maxFragments,
        int noMatchChars,
        boolean requiresFieldMatch,
        boolean putsBestFirst) {
    static final FragmentStyle DEFAULT = new FragmentStyle("<em>", "</em>", true, 100, 5, 0, true, false);

    private static final int MAX_TAG_CHARS = 100;

    /// @param weight counts different words first, and repetitions second
    record Fragment(String text, double weight) {}

    FragmentStyle with(Element options) {
        options.allow(
                "pre_tags",
                "post_tags",
                "encoder",
                "fragment_size",
                "number_of_fragments",
                "no_match_size",
                "require_field_match",
                "order");
        if (options.has("pre_tags") != options.has("post_tags"))
            throw options.invalid("needs both [pre_tags] and [post_tags], or neither");
        return new FragmentStyle(
                options.find("pre_tags").map(FragmentStyle::tag).orElse(preTag),
                options.find("post_tags").map(FragmentStyle::tag).orElse(postTag),
                options.has("encoder")
                        ? options.choice("encoder", "html", "default").equals("html")
                        : escapesHtml,
                options.integer("fragment_size", fragmentChars, 0, Integer.MAX_VALUE),
                options.integer("number_of_fragments", maxFragments, 0, Integer.MAX_VALUE),
                options.integer("no_match_size", noMatchChars, 0, Integer.MAX_VALUE),
                options.flag("require_field_match", requiresFieldMatch),
                options.has("order") ? options.choice("order", "none", "score").equals("score") : putsBestFirst);
    }

    private static String tag(Element tags) {
        List<Element> items = tags.items();
        if (items.size() != 1 || items.getFirst().text().length() > MAX_TAG_CHARS)
            throw tags.invalid("must have one tag of at most " + MAX_TAG_CHARS + " characters");
        return items.getFirst().text();
    }

    /// Every match is in one fragment. A fragment starts and ends between words where it can.
    List<Fragment> fragments(String text, List<QueryWords.Span> matches) {
        int size = maxFragments == 0 || fragmentChars == 0 ? text.length() : Math.min(fragmentChars, text.length());
        List<Fragment> fragments = new ArrayList<>();
        int covered = 0;
        for (int first = 0, end; first < matches.size(); first = end) {
            int matchStart = matches.get(first).start();
            end = first + 1;
            while (end < matches.size() && matches.get(end).end() - matchStart <= size) end++;
            int matchEnd = matches.get(end - 1).end();
            int spare = Math.max(0, size - (matchEnd - matchStart));
            int limit = end < matches.size() ? matches.get(end).start() : text.length();
            int from = Math.clamp(Math.min(matchStart - spare / 2, limit - size), covered, matchStart);
            covered = wordEnd(text, matchEnd, Math.clamp(from + size, matchEnd, limit));
            fragments.add(mark(text, wordStart(text, from, matchStart), covered, matches.subList(first, end)));
        }
        return fragments;
    }

    /// The heaviest fragments.
    List<String> choose(List<Fragment> fragments) {
        Stream<Integer> chosen = IntStream.range(0, fragments.size())
                .boxed()
                .sorted(Comparator.comparingDouble(
                        index -> -fragments.get(index).weight()))
                .limit(maxFragments == 0 ? Long.MAX_VALUE : maxFragments);
        return (putsBestFirst ? chosen : chosen.sorted())
                .map(index -> fragments.get(index).text())
                .toList();
    }

    String beginning(String text) {
        return mark(text, 0, wordEnd(text, 0, Math.min(text.length(), noMatchChars)), List.of())
                .text();
    }

    private static int wordStart(String text, int from, int max) {
        if (from == 0) return 0;
        for (int at = from; at <= max; at++) {
            if (Character.isWhitespace(text.charAt(at - 1)) && !Character.isWhitespace(text.charAt(at))) return at;
        }
        return from < max && Character.isLowSurrogate(text.charAt(from)) ? from + 1 : from;
    }

    private static int wordEnd(String text, int min, int to) {
        if (to == text.length()) return to;
        for (int at = to; at >= Math.max(1, min); at--) {
            if (Character.isWhitespace(text.charAt(at)) && !Character.isWhitespace(text.charAt(at - 1))) return at;
        }
        return to > min && Character.isLowSurrogate(text.charAt(to)) ? to - 1 : to;
    }

    private Fragment mark(String text, int start, int end, List<QueryWords.Span> matches) {
        StringBuilder marked = new StringBuilder();
        Set<String> words = new HashSet<>();
        int at = start;
        for (QueryWords.Span match : matches) {
            append(text, at, match.start(), marked);
            append(text, match.start(), match.end(), marked.append(preTag));
            marked.append(postTag);
            words.add(text.substring(match.start(), match.end()).toLowerCase(Locale.ROOT));
            at = match.end();
        }
        append(text, at, end, marked);
        return new Fragment(marked.toString(), words.size() - 1.0 / (1 + matches.size()));
    }

    private void append(String text, int start, int end, StringBuilder out) {
        for (int at = start; at < end; at++) {
            char c = text.charAt(at);
            switch (escapesHtml ? c : ' ') {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#x27;");
                default -> out.append(c);
            }
        }
    }
}
