package io.chronik.console;

import io.chronik.admin.AdminResults;
import io.chronik.admin.transaction.ListedTransaction;
import io.chronik.admin.transaction.TransactionAborter;
import io.chronik.admin.transaction.TransactionStart;
import io.chronik.admin.transaction.TransactionStatus;
import java.util.List;
import java.util.Map;

/// Transactions.
final class TransactionRoutes {
    private static final int MOST_LISTED = 200;
    private static final int TIMEOUT_MS = 10_000;

    private TransactionRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.of("GET /v1/transactions", Route.Kind.READS, TransactionRoutes::list),
                Route.of("POST /v1/transactions/abort", Route.Kind.CHANGES, TransactionRoutes::abort));
    }

    private static Object list(Call call) {
        List<ListedTransaction> all = ListedTransaction.ofCluster(call.admin());
        return Map.of(
                "total",
                all.size(),
                "transactions",
                all.stream().limit(MOST_LISTED).toList());
    }

    private static Object abort(Call call) {
        TransactionAborter aborting = new TransactionAborter(call.admin(), TIMEOUT_MS, false);
        if (call.given().has("hanging")) {
            TransactionStart place = Call.parsed(call.given().text("hanging"), TransactionStart::parse);
            aborting.checkPartitions(List.of(place));
            AdminResults.await(aborting.hanging(place));
        } else {
            String id = call.given().text("transactionalId");
            var transaction = AdminResults.await(
                    call.admin().describeTransactions(List.of(id)).description(id));
            AdminResults.await(aborting.byId(id, TransactionStatus.of(transaction.state())));
        }
        return Map.of();
    }
}
