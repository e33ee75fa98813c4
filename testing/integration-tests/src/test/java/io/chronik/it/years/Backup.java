package io.chronik.it.years;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;

/// The backup must reach a point in each step, and have all of the ledger at the end.
record Backup(Site site, Records ledger) implements Workload {
    @Override
    public void work() {}

    @Override
    public void check() {
        Site.await("a backup point")
                .untilAsserted(() ->
                        site.chronik("backup now --max-wait " + Deadline.get().toSeconds()));
    }

    @Override
    public void checkAtEnd() {
        Cli.run(
                        "backup",
                        "verify",
                        "--url",
                        site.storeUrl(),
                        "--key-file",
                        site.backupKey().toString())
                .expectSuccess();
        site.chronik("topic restore " + Transactions.LEDGER + " --backup --as shop-restored");
        try (var consumer = Records.reader(site)) {
            ledger.checkCopy(consumer, "shop-restored");
        }
    }
}
