package io.chronik.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// Finds the console's pages in all jars, and generates the JavaScript module that `app.js` imports them from.
///
/// To add a page, a feature puts `io/chronik/console/pages/NAME.js` into its own resources and lists `NAME` in its own
/// `META-INF/chronik/console-pages`. The default export of that file describes the page: `pages/topics.js` is an
/// example, and `app.js` explains the fields.
final class PageRegistry {
    static final String MODULE = "registered-pages.js";

    private static final String LIST = "META-INF/chronik/console-pages";

    private PageRegistry() {}

    /// The default export of the module is the array of all pages.
    static String module(ClassLoader jars) throws IOException {
        StringBuilder imports = new StringBuilder();
        StringBuilder pages = new StringBuilder();
        int index = 0;
        for (String name : names(jars)) {
            String variable = "page" + index++;
            imports.append("import " + variable + " from \"./pages/" + name + ".js\";\n");
            pages.append(pages.isEmpty() ? "" : ", ").append(variable);
        }
        return imports + "export default [" + pages + "];\n";
    }

    private static Set<String> names(ClassLoader jars) throws IOException {
        Set<String> names = new TreeSet<>();
        for (URL list : Collections.list(jars.getResources(LIST))) {
            try (InputStream in = list.openStream()) {
                new String(in.readAllBytes(), UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .forEach(names::add);
            }
        }
        return names;
    }
}
