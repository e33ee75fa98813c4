package io.chronik.schemas.protobuf.descriptor;

import com.google.protobuf.Message;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.OptionElement;
import io.chronik.schemas.InvalidSchemaException;
import java.util.ArrayList;
import java.util.List;

/// What a file's text says that its unlinked descriptor has no place for: positions, and options as they are written.
final class Declarations {
    /// The options of one declaration.
    ///
    /// @param scope where the lookup of extension names starts
    record DeclaredOptions(Message.Builder owner, String scope, List<RawOption> options) {}

    private final WireSource source;
    private final SizeBudget budget;
    private final Positions positions = new Positions();
    private final List<DeclaredOptions> options = new ArrayList<>();

    Declarations(WireSource source, SizeBudget budget) {
        this.source = source;
        this.budget = budget;
    }

    /// Records the position of a declaration, and returns its full name.
    String declare(String scope, String name, Location location) throws InvalidSchemaException {
        String fullName = DerivedNames.qualify(scope, name);
        positions.put(fullName, source.tokenAt(location));
        budget.addName(fullName);
        return fullName;
    }

    void addOptions(Message.Builder owner, String scope, List<OptionElement> elements) {
        addRawOptions(owner, scope, source.options(elements));
    }

    void addRawOptions(Message.Builder owner, String scope, List<RawOption> declared) {
        if (!declared.isEmpty()) options.add(new DeclaredOptions(owner, scope, declared));
    }

    Positions positions() {
        return positions;
    }

    List<DeclaredOptions> options() {
        return options;
    }

    /// Whether the text spells out map entry types, as Confluent's Java serializer does.
    boolean declaresMapEntries() {
        return options.stream()
                .flatMap(declared -> declared.options().stream())
                .anyMatch(option -> option.name().equals("map_entry"));
    }
}
