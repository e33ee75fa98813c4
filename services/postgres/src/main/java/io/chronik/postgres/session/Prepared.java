package io.chronik.postgres.session;

import io.chronik.postgres.dialect.TypeName;
import io.chronik.postgres.syntax.CommandParser;
import io.chronik.postgres.syntax.PgCommand;
import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.Token;
import io.chronik.postgres.types.Arguments;
import io.chronik.postgres.types.PgType;
import io.chronik.sql.message.SqlQuery.Argument;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A prepared statement. It holds only text, because topics are bound anew for each run.
final class Prepared {
    final PgCommand command;
    final int sizeBytes;

    /// Empty where the type is still open.
    final List<Optional<PgType>> parameterTypes = new ArrayList<>();

    /// The parameters in `ANY` and `ALL`, for which the engine infers the type of an element.
    private final BitSet arrays = new BitSet();

    /// Whether the client has asked for the description of the statement itself, before any portal.
    boolean isDescribed;

    /// The types that the client was last given for the columns.
    @Nullable
    List<PgType> describedTypes;

    Prepared(SqlText statement, List<Integer> parameterOids) {
        command = statement.size() == 0 ? new PgCommand.Empty() : CommandParser.parse(statement);
        int count = Math.max(statement.parameterCount(), parameterOids.size());
        for (int i = 0; i < count; i++)
            parameterTypes.add(i < parameterOids.size() ? PgType.ofOid(parameterOids.get(i)) : Optional.empty());
        sizeBytes = statement.text(0, statement.size()).length() + 32 * parameterTypes.size();
        for (int at = 0; at < statement.size(); at++) {
            if (statement.get(at).kind() != Token.Kind.PARAMETER) continue;
            int index = SqlText.parameterNumber(statement.get(at)) - 1;
            if (statement.isQuantified(at)) arrays.set(index);
            boolean isCast =
                    statement.has(at + 1, "::") || (statement.has(at - 2, "cast", "(") && statement.has(at + 1, "as"));
            if (!isCast || parameterTypes.get(index).isPresent()) continue;
            TypeName type = TypeName.at(statement, at + 2);
            parameterTypes.set(index, type.pgType());
            at = type.end() - 1; // Casts within the type's brackets would read the same text again.
        }
    }

    List<Argument> nullArguments() {
        return parameterTypes.stream()
                .map(type -> Arguments.of(type, Optional.empty(), false))
                .toList();
    }

    /// Fills the open types with those that the engine has inferred, or else with text.
    void inferTypes(List<String> engineTypes) {
        for (int i = 0; i < parameterTypes.size(); i++) {
            if (parameterTypes.get(i).isPresent()) continue;
            PgType type = i < engineTypes.size() ? PgType.ofEngine(engineTypes.get(i)) : PgType.TEXT;
            parameterTypes.set(i, Optional.of(arrays.get(i) ? type.withArray(true) : type));
        }
    }
}
