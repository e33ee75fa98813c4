package io.chronik.admin.load;

import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Scalar;
import java.util.EnumSet;
import java.util.Set;

/// How the cells of a column become JSON.
enum CellType {
    TEXT,
    BOOLEAN,
    /// Only a schema calls for this type.
    INTEGER,
    NUMBER,
    /// An object or an array.
    JSON;

    /// The types that a field takes; none if the schema does not say.
    static Set<CellType> of(DataType type) {
        return switch (type) {
            case DataType.Union union -> {
                Set<CellType> types = EnumSet.noneOf(CellType.class);
                union.branches().forEach(branch -> types.addAll(of(branch)));
                if (types.contains(NUMBER)) types.remove(INTEGER);
                yield types;
            }
            case DataType.Decimal decimal -> Set.of(decimal.scale() == 0 ? INTEGER : NUMBER);
            case DataType.Struct _, DataType.ListOf _, DataType.MapOf _ -> Set.of(JSON);
            case Scalar scalar ->
                switch (scalar) {
                    case UNKNOWN, ANY -> Set.of();
                    case BOOLEAN -> Set.of(BOOLEAN);
                    case LONG -> Set.of(INTEGER);
                    case NUMBER, DOUBLE -> Set.of(NUMBER);
                    case STRING,
                            MIXED,
                            LATIN1_BYTES,
                            BASE64_BYTES,
                            DATE,
                            TIME,
                            LOCAL_TIMESTAMP,
                            TIMESTAMP,
                            NANO_TIME,
                            NANO_LOCAL_TIMESTAMP,
                            NANO_TIMESTAMP -> Set.of(TEXT);
                };
        };
    }

    boolean isNumeric() {
        return this == INTEGER || this == NUMBER;
    }
}
