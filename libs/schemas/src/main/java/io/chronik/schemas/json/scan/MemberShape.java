package io.chronik.schemas.json.scan;

import java.util.List;

/// What one subschema demands of the members of an object or an array.
sealed interface MemberShape {
    int minSize();

    int maxSize();

    /// `additional` stands for each name that `properties` lacks.
    record OfObject(PropertyTable properties, PropertyTable.Property additional, int minSize, int maxSize)
            implements MemberShape {}

    record OfArray(List<ScanRule> prefix, ScanRule items, int minSize, int maxSize) implements MemberShape {
        ScanRule ruleAt(int index) {
            return index < prefix.size() ? prefix.get(index) : items;
        }
    }
}
