package io.chronik.registry.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What is stored under one [SubjectName].
///
/// @param versions in ascending order, including soft-deleted ones
/// @param config its own, without inherited values
/// @param mode its own, if it has one
public record Subject(
        List<Version> versions, Config config, @Nullable Mode mode) {
    static final Subject EMPTY = new Subject(List.of(), Config.EMPTY, null);

    public Subject {
        versions = List.copyOf(versions);
    }

    /// Whether a version has this id, even a soft-deleted one. Allocates nothing.
    public boolean hasId(int id) {
        for (int i = versions.size() - 1; i >= 0; i--) {
            if (versions.get(i).id() == id) return true;
        }
        return false;
    }

    /// Whether a version has this GUID, even a soft-deleted one. Allocates nothing.
    public boolean hasGuid(long high, long low) {
        return idOf(high, low) >= 0;
    }

    /// The id of the newest version with this GUID, or -1. Allocates nothing.
    public int idOf(long high, long low) {
        for (int i = versions.size() - 1; i >= 0; i--) {
            Version version = versions.get(i);
            UUID guid = version.guid();
            if (guid.getMostSignificantBits() == high && guid.getLeastSignificantBits() == low) return version.id();
        }
        return -1;
    }

    public List<Version> versions(boolean includeDeleted) {
        return includeDeleted
                ? versions
                : versions.stream().filter(version -> !version.deleted()).toList();
    }

    /// The version with this number, even a soft-deleted one.
    public Optional<Version> version(int number) {
        int index = indexOf(number);
        return index < 0 ? Optional.empty() : Optional.of(versions.get(index));
    }

    public Optional<Version> latest(boolean includeDeleted) {
        for (int i = versions.size() - 1; i >= 0; i--) {
            if (includeDeleted || !versions.get(i).deleted()) return Optional.of(versions.get(i));
        }
        return Optional.empty();
    }

    /// Whether it has a version that is not soft-deleted.
    public boolean isLive() {
        return latest(false).isPresent();
    }

    boolean isEmpty() {
        return versions.isEmpty() && config.isEmpty() && mode == null;
    }

    Subject withConfig(Config changed) {
        return new Subject(versions, changed, mode);
    }

    Subject withMode(@Nullable Mode changed) {
        return new Subject(versions, config, changed);
    }

    /// @param version null to remove the number
    Subject withVersion(int number, @Nullable Version version) {
        List<Version> changed = new ArrayList<>(versions);
        int index = indexOf(number);
        if (index >= 0) changed.remove(index);
        if (version != null) changed.add(index >= 0 ? index : -index - 1, version);
        return new Subject(changed, config, mode);
    }

    /// A binary search, with the result of [Collections#binarySearch].
    private int indexOf(int number) {
        int low = 0;
        int high = versions.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int found = versions.get(middle).number();
            if (found == number) return middle;
            if (found < number) low = middle + 1;
            else high = middle - 1;
        }
        return -low - 1;
    }
}
