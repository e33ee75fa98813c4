package io.chronik.admin.load;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/// Checks that a text is exactly one JSON value.
final class JsonSyntax {
    private static final JsonFactory JSON = JsonFactories.create();

    private JsonSyntax() {}

    /// Why the text is not valid; empty if it is.
    static Optional<String> problem(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            parser.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            if (parser.nextToken() == null) return Optional.of("it is empty");
            parser.skipChildren().finishToken();
            return parser.nextToken() == null ? Optional.empty() : Optional.of("more text follows the first value");
        } catch (JsonProcessingException e) {
            // After the first colon or bracket, Jackson's messages describe its own classes and settings.
            String reason = String.valueOf(e.getOriginalMessage()).split(":| \\(", 2)[0];
            String place = e.getLocation() == null
                    ? ""
                    : " at column " + e.getLocation().getColumnNr();
            return Optional.of(reason.replaceAll("\\p{Cc}", "?") + place);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Valid JSON on one line. Its strings cannot contain a line break.
    static String oneLine(String json) {
        return json.replaceAll("[\\r\\n]\\s*", "");
    }
}
