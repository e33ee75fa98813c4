package io.chronik.cli.seed;

import io.chronik.commands.client.ClientCommand;
import io.chronik.console.DemoQuestion;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik demo`.
@Command(
        name = "demo",
        description = {
            "Fill a cluster with demo data.",
            "Creates topics with a shop's orders, keeps producing to them, and runs a consumer group that falls"
                    + " behind. Three more topics show Avro, Protobuf and JSON Schema. The share group demo-mailer"
                    + " works on a queue with retries, delays and dead letters. All names start with demo- or"
                    + " dlq.demo-. Prints questions to try with SQL and search."
        },
        footer = {
            "",
            "Examples:",
            "  chronik demo                   run until Ctrl-C",
            "  chronik demo --once",
            "  chronik start --demo           start a node that runs the demo"
        })
public final class DemoCommand extends ClientCommand {
    @Option(names = "--once", description = "Create the topics with their initial records, then exit.")
    private boolean once;

    @Override
    protected int run(Admin admin) {
        Demo demo = new Demo(connection.clientProperties());
        demo.prepare();
        List<String> topics = new ArrayList<>(List.of(DemoShop.ORDERS, DemoShop.PAYMENTS, DemoShop.CUSTOMERS));
        topics.addAll(demo.prepareSchemas(output::warn));
        topics.addAll(demo.prepareQueue(output::warn));
        output.show(Map.of("topics", topics), out -> {
            out.println(
                    once
                            ? "Demo data is in " + String.join(", ", topics) + "."
                            : Demo.WHAT + ". Press Ctrl-C to stop.");
            // A cluster without the registry is not Chronik, and cannot answer them.
            if (topics.contains(DemoSchemas.REVIEWS)) printQuestions(out);
        });
        if (once) return 0;
        Runtime.getRuntime().addShutdownHook(new Thread(demo::stop));
        demo.run(output::warn);
        return 0;
    }

    private static void printQuestions(PrintWriter out) {
        out.println();
        out.println("Questions to try, here or in the console:");
        for (DemoQuestion each : DemoQuestion.ALL) {
            String command = each.kind() == DemoQuestion.Kind.SQL ? "sql" : "search " + each.topic();
            out.println();
            out.println("# " + each.question());
            out.println("chronik " + command + " '"
                    + each.query().replace("'", "'\\''").replace("\n", "\n  ") + "'");
        }
    }
}
