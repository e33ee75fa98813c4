package io.chronik.console;

import io.chronik.protocol.Json;
import java.util.List;

/// A question about the demo's topics, which `chronik demo` prints and the console offers.
///
/// @param topic the console offers the question only if this topic exists
/// @param query SQL, or the text to search for in the topic
public record DemoQuestion(String question, Kind kind, String topic, String query) {
    /// The JavaScript module whose default export is [#ALL].
    static final String MODULE = "demo-questions.js";

    public enum Kind {
        SQL,
        SEARCH
    }

    public static final List<DemoQuestion> ALL = List.of(
            new DemoQuestion("Why are payments declined?", Kind.SQL, "demo-payments", """
                    SELECT reason, count(*) AS payments
                    FROM "demo-payments" WHERE reason IS NOT NULL
                    GROUP BY reason ORDER BY payments DESC"""),
            new DemoQuestion("How much is paid per minute, by method?", Kind.SQL, "demo-payments", """
                    SELECT time_bucket(INTERVAL 1 MINUTE, _timestamp) AS minute, method, round(sum(amount)) AS paid
                    FROM "demo-payments" WHERE reason IS NULL
                    GROUP BY ALL ORDER BY ALL"""),
            new DemoQuestion("Which cities order the most?", Kind.SQL, "demo-orders", """
                    SELECT c.city, round(sum(o.total)) AS revenue
                    FROM "demo-orders" o JOIN latest."demo-customers" c ON c.id = o.customer
                    GROUP BY c.city ORDER BY revenue DESC"""),
            new DemoQuestion("Which articles sell best?", Kind.SQL, "demo-orders", """
                    SELECT item.article, sum(item.quantity) AS sold
                    FROM (SELECT unnest(items) AS item FROM "demo-orders")
                    GROUP BY ALL ORDER BY sold DESC"""),
            new DemoQuestion("Which deliveries went wrong?", Kind.SEARCH, "demo-reviews", "late broken parcel"),
            new DemoQuestion(
                    "Who is unhappy with the kettle?", Kind.SEARCH, "demo-reviews", "article:kettle AND stars:<3"));

    static String module() {
        return "export default " + Json.line(ALL) + ";\n";
    }
}
