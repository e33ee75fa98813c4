package io.chronik.cli.apply.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.chronik.base.JsonFactories;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// Parses a sequence of JSON values.
record JsonTreeParser(String file, JsonParser json) {
    static List<Tree> parse(String file, String text) {
        try (JsonParser json = JsonFactories.create().createParser(text)) {
            return new JsonTreeParser(file, json).all();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Tree> all() throws IOException {
        try {
            return items(0);
        } catch (JsonProcessingException e) {
            throw new Failure(
                    new Place(file, json.currentLocation().getLineNr()).say("invalid JSON: " + e.getOriginalMessage()),
                    e);
        }
    }

    private List<Tree> items(int depth) throws IOException {
        List<Tree> items = new ArrayList<>();
        while (json.nextToken() != null && !json.hasToken(JsonToken.END_ARRAY)) items.add(value(here(), depth));
        return items;
    }

    private Tree value(Place place, int depth) throws IOException {
        Tree.checkDepth(place, depth);
        if (json.hasToken(JsonToken.VALUE_NULL)) return new Tree.Null(place);
        if (json.hasToken(JsonToken.START_ARRAY)) return new Tree.Sequence(place, items(depth + 1));
        if (!json.hasToken(JsonToken.START_OBJECT))
            return new Tree.Scalar(place, json.getText(), json.hasToken(JsonToken.VALUE_STRING));
        Tree.Mapping mapping = new Tree.Mapping(place);
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            Place ofName = here();
            json.nextToken();
            mapping.add(name, value(ofName, depth + 1));
        }
        return mapping;
    }

    private Place here() {
        return new Place(file, json.currentTokenLocation().getLineNr());
    }
}
