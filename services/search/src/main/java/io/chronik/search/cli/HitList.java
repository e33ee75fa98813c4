package io.chronik.search.cli;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.chronik.base.JsonFactories;
import io.chronik.commands.output.Counted;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.TerminalEscapes;
import io.chronik.protocol.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The response of `_search` as text. Everything from a record is escaped here, also for a pipe, so the result may be
/// written to a terminal as it is. Pure.
final class HitList {
    private static final String INDENT = "    ";
    private static final int MAX_FRAGMENTS = 5;
    private static final Pattern MARKUP =
            Pattern.compile("</?em>|&(?:#x(\\p{XDigit}{1,4})|#(\\d{1,4})|(lt|gt|amp|quot|apos));");
    private static final Map<String, String> ENTITIES =
            Map.of("lt", "<", "gt", ">", "amp", "&", "quot", "\"", "apos", "'");

    /// What surrounds a match.
    enum Emphasis {
        TERMINAL("\u001b[1;4m", "\u001b[0m"),
        PLAIN("**", "**");

        private final String start;
        private final String end;

        Emphasis(String start, String end) {
            this.start = start;
            this.end = end;
        }
    }

    private final JsonObject response;
    private final List<JsonObject> hits;

    HitList(String json) {
        response = JsonObject.parse(json);
        hits = JsonObject.parseAll(response.object("hits").find("hits").orElse(""), Integer.MAX_VALUE);
    }

    /// @param width the length after which a record's value is cut
    String text(int skipped, Emphasis emphasis, int width) {
        StringBuilder text = new StringBuilder();
        int rank = skipped;
        for (JsonObject hit : hits) {
            text.append(++rank).append(". ").append(shown(heading(hit))).append('\n');
            fragments(hit).stream()
                    .limit(MAX_FRAGMENTS)
                    .forEach(fragment -> text.append(INDENT)
                            .append(shown(fragment.getKey()))
                            .append(": ")
                            .append(emphasized(fragment.getValue(), emphasis))
                            .append('\n'));
            hit.find("_source")
                    .ifPresent(source -> text.append(INDENT)
                            .append(cut(shown(source), width - INDENT.length()))
                            .append('\n'));
        }
        response.find("aggregations")
                .ifPresent(json ->
                        text.append("Aggregations: ").append(shown(json)).append('\n'));
        return text.append(summary()).append('\n').toString();
    }

    /// Why the hits may be incomplete.
    List<String> warnings() {
        JsonObject status = response.object("chronik");
        List<String> warnings = new ArrayList<>();
        if (status.find("building").equals(Optional.of("true")))
            warnings.add(
                    "the index is still being built, so records may be missing; `chronik search --status` shows its lag");
        try (JsonParser json =
                JsonFactories.create().createParser(status.find("warnings").orElse(""))) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING) warnings.add(shown(json.getText()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return warnings;
    }

    private String summary() {
        JsonObject total = response.object("hits").object("total");
        long count = total.number("value", 0, Long.MAX_VALUE).orElse((long) hits.size());
        boolean isMore = total.find("relation").equals(Optional.of("gte"));
        String took = response.find("took").map(ms -> " (" + shown(ms) + " ms)").orElse("");
        if (count == 0 && !isMore) return "No record matches" + took + ".";
        String part = count > hits.size() || isMore ? hits.size() + " of " + (isMore ? "at least " : "") : "";
        return part + Counted.of(count, "hit") + took + ".";
    }

    private static String heading(JsonObject hit) {
        List<String> parts = new ArrayList<>();
        parts.add(hit.text("_index") + " partition " + hit.text("_partition") + " offset " + hit.text("_offset"));
        hit.find("_timestamp")
                .ifPresent(
                        ms -> parts.add(Instant.ofEpochMilli(Long.parseLong(ms)).toString()));
        hit.find("_key").ifPresent(key -> parts.add("key " + cut(key, 60)));
        hit.find("_score")
                .ifPresent(score -> parts.add(String.format(Locale.ROOT, "score %.3f", Double.parseDouble(score))));
        return String.join(", ", parts);
    }

    /// Each with the name of its field.
    private static List<Map.Entry<String, String>> fragments(JsonObject hit) {
        List<Map.Entry<String, String>> fragments = new ArrayList<>();
        try (JsonParser json =
                JsonFactories.create().createParser(hit.find("highlight").orElse(""))) {
            String field = "";
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.FIELD_NAME) field = json.getText();
                else if (token == JsonToken.VALUE_STRING) fragments.add(Map.entry(field, json.getText()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return fragments;
    }

    /// A fragment is HTML-escaped text, so its only tags are those of the node.
    private static String emphasized(String fragment, Emphasis emphasis) {
        String text = MARKUP.matcher(shown(fragment))
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "<em>" -> emphasis.start;
                            case "</em>" -> emphasis.end;
                            default -> shown(character(found));
                        }));
        return text.strip();
    }

    private static String character(MatchResult entity) {
        if (entity.group(3) != null) return ENTITIES.getOrDefault(entity.group(3), "");
        return Character.toString(
                entity.group(1) != null ? Integer.parseInt(entity.group(1), 16) : Integer.parseInt(entity.group(2)));
    }

    private static String cut(String text, int width) {
        int most = Math.max(20, width);
        return text.codePointCount(0, text.length()) <= most
                ? text
                : text.substring(0, text.offsetByCodePoints(0, most - 1)) + "…";
    }

    private static String shown(String text) {
        return TerminalEscapes.text(OneLine.of(text));
    }
}
