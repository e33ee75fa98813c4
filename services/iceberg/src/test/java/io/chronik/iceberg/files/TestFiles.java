package io.chronik.iceberg.files;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.columns.Field;
import io.chronik.sql.protocol.QueryLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Writes data files from SQL.
public final class TestFiles {
    private TestFiles() {}

    public static Field field(int id, String name, String type, Field... children) {
        return new Field(id, Optional.of(name), name, type, List.of(children));
    }

    public static NewFile write(String select, List<Field> fields, Path path) {
        try (Database database = open(path)) {
            Database.LocalFile file = database.write(select, fields, path);
            return new NewFile("data.parquet", path.toFile().length(), file.records(), file.columns());
        }
    }

    static Database open(Path spill) {
        return new Database(new QueryLimits(1, 200 << 20, 0, false), spill);
    }
}
