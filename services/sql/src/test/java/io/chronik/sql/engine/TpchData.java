package io.chronik.sql.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trino.tpch.CustomerGenerator;
import io.trino.tpch.Distributions;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.NationGenerator;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.PartGenerator;
import io.trino.tpch.PartSupplierGenerator;
import io.trino.tpch.RegionGenerator;
import io.trino.tpch.SupplierGenerator;
import io.trino.tpch.TextPool;
import io.trino.tpch.TpchColumn;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// TPC-H's tables as JSON records, and its queries, both from Trino's generator.
final class TpchData {
    private final double scale;
    /// The default pool of comments has 300 MB, and takes seconds to generate.
    private final TextPool comments = new TextPool(1 << 20, Distributions.getDefaultDistributions());

    TpchData(double scale) {
        this.scale = scale;
    }

    Map<String, Stream<String>> tables() {
        Distributions words = Distributions.getDefaultDistributions();
        Supplier<TextPool> text = () -> comments;
        return Map.of(
                "lineitem", json(TpchTable.LINE_ITEM, new LineItemGenerator(scale, 1, 1, words, text)),
                "orders", json(TpchTable.ORDERS, new OrderGenerator(scale, 1, 1, words, text)),
                "customer", json(TpchTable.CUSTOMER, new CustomerGenerator(scale, 1, 1, words, text)),
                "part", json(TpchTable.PART, new PartGenerator(scale, 1, 1, words, text)),
                "supplier", json(TpchTable.SUPPLIER, new SupplierGenerator(scale, 1, 1, words, text)),
                "partsupp", json(TpchTable.PART_SUPPLIER, new PartSupplierGenerator(scale, 1, 1, text)),
                "nation", json(TpchTable.NATION, new NationGenerator(words, text)),
                "region", json(TpchTable.REGION, new RegionGenerator(words, text)));
    }

    private static <E extends TpchEntity> Stream<String> json(TpchTable<E> table, Iterable<E> rows) {
        return StreamSupport.stream(rows.spliterator(), false).map(row -> {
            StringJoiner json = new StringJoiner(",", "{", "}");
            for (TpchColumn<E> column : table.getColumns())
                json.add("\"" + column.getColumnName() + "\":" + json(column, row));
            return json.toString();
        });
    }

    /// The generator's text has no characters that JSON would escape.
    private static <E extends TpchEntity> String json(TpchColumn<E> column, E row) {
        return switch (column.getType().getBase()) {
            case INTEGER -> String.valueOf(column.getInteger(row));
            case IDENTIFIER -> String.valueOf(column.getIdentifier(row));
            case DOUBLE -> String.valueOf(column.getDouble(row));
            case DATE -> "\"" + LocalDate.ofEpochDay(column.getDate(row)) + "\"";
            case VARCHAR -> "\"" + column.getString(row) + "\"";
        };
    }

    /// The view of query 15 becomes a CTE.
    static String query(int number) throws IOException {
        try (InputStream in = TpchTable.class.getResourceAsStream("queries/q" + number + ".sql")) {
            return new String(in.readAllBytes(), UTF_8)
                    .replaceFirst("CREATE OR REPLACE VIEW (\\w+) AS([^;]+);", "WITH $1 AS ($2)");
        }
    }
}
