package io.chronik.cli.seed;

import io.chronik.cli.client.ClientCommand;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik demo`.
@Command(
        name = "demo",
        description = "Give a cluster something to look at: topics with the orders of a shop, more of them"
                + " every second, and a group that falls behind. All their names begin with demo-.",
        footer = {
            "",
            "Examples:",
            "  chronik demo                   until Ctrl-C",
            "  chronik demo --once",
            "  chronik start --demo           a node, and this within it"
        })
public final class DemoCommand extends ClientCommand {
    @Option(names = "--once", description = "Only make the topics with their first records, and exit.")
    private boolean once;

    @Override
    protected int run(Admin admin) {
        Demo demo = new Demo(connection.clientProperties());
        demo.prepare();
        List<String> topics = List.of(DemoShop.ORDERS, DemoShop.PAYMENTS, DemoShop.CUSTOMERS);
        output.show(
                Map.of("topics", topics),
                out -> out.println(
                        once ? String.join(", ", topics) + " have records." : Demo.WHAT + ". Ctrl-C ends that."));
        if (once) return 0;
        Runtime.getRuntime().addShutdownHook(new Thread(demo::stop));
        demo.run();
        return 0;
    }
}
