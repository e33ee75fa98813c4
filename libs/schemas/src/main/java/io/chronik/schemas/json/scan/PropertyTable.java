package io.chronik.schemas.json.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds a property by the bytes of its name, without making a string of them. Immutable.
final class PropertyTable {
    /// Bounds a search in a schema whose names were chosen to collide.
    private static final int MAX_PROBES = 16;

    record Property(ScanRule rule, boolean isRequired) {}

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Slot(long hash, byte[] name, Property property) {}

    private final @Nullable Slot[] slots;
    private final int shift;
    private final int requiredCount;

    private PropertyTable(Map<String, Property> properties) {
        int bits = 2 + Integer.SIZE - Integer.numberOfLeadingZeros(properties.size());
        this.slots = new Slot[(1 << bits) + MAX_PROBES];
        this.shift = Long.SIZE - bits;
        this.requiredCount =
                (int) properties.values().stream().filter(Property::isRequired).count();
    }

    /// Empty if too many names collide, or one has no form in UTF-8.
    static Optional<PropertyTable> of(Map<String, Property> properties) {
        PropertyTable table = new PropertyTable(properties);
        for (var entry : properties.entrySet()) {
            byte[] name = entry.getKey().getBytes(UTF_8);
            if (!new String(name, UTF_8).equals(entry.getKey())) return Optional.empty();
            if (!table.add(new Slot(PayloadScanner.hash(name), name, entry.getValue()))) return Optional.empty();
        }
        return Optional.of(table);
    }

    int requiredCount() {
        return requiredCount;
    }

    /// The property with the name that `json` has just read.
    @Nullable
    Property find(long hash, PayloadScanner json) {
        int first = (int) (hash >>> shift);
        for (int i = first; i < first + MAX_PROBES; i++) {
            Slot slot = slots[i];
            if (slot == null) break;
            if (slot.hash == hash && json.nameEquals(slot.name)) return slot.property;
        }
        return null;
    }

    private boolean add(Slot slot) {
        int first = (int) (slot.hash >>> shift);
        for (int i = first; i < first + MAX_PROBES; i++) {
            if (slots[i] != null) continue;
            slots[i] = slot;
            return true;
        }
        return false;
    }
}
