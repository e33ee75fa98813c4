package io.chronik.search.query.hit;

import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.Glob;
import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.FieldRef;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The key `highlight` of a request. It analyzes the text of each hit again, so the index needs no offsets.
final class Highlighter {
    private final List<Selection> selections = new ArrayList<>();

    private record Selection(String name, Glob pattern, FragmentStyle style) {}

    Highlighter(Element highlight) {
        FragmentStyle common = FragmentStyle.DEFAULT.with(highlight.without("fields"));
        List<Element> fields =
                highlight.find("fields").orElse(new Element("fields", Map.of("*", Map.of()))).items().stream()
                        .flatMap(item -> item.members().stream())
                        .toList();
        Glob.checkCount(fields);
        for (Element field : fields)
            selections.add(new Selection(field.name(), new Glob(field.name()), common.with(field)));
    }

    /// The fragments of each field that has a match.
    Map<String, List<String>> highlight(HitDocument document, QueryWords words, SearchDeadline deadline)
            throws IOException {
        Map<String, List<String>> highlights = new LinkedHashMap<>();
        for (var field : document.strings().entrySet()) {
            String path = field.getKey();
            // The last entry that selects a field decides its style.
            for (Selection selection : selections.reversed()) {
                boolean isKeyword = selection.name().equals(path + FieldRef.KEYWORD_SUFFIX);
                String name = isKeyword ? selection.name() : path;
                if (!selection.pattern().matches(name)) continue;
                FragmentStyle style = selection.style();
                List<FragmentStyle.Fragment> fragments = new ArrayList<>();
                for (String text : field.getValue()) {
                    deadline.check();
                    fragments.addAll(style.fragments(text, words.find(path, style.requiresFieldMatch(), text)));
                }
                if (!fragments.isEmpty()) highlights.put(name, style.choose(fragments));
                else if (style.noMatchChars() > 0)
                    highlights.put(
                            name, List.of(style.beginning(field.getValue().getFirst())));
                break;
            }
        }
        return highlights;
    }
}
