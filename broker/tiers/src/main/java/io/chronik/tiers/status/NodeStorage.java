package io.chronik.tiers.status;

import io.chronik.admin.storage.StorageStatus.LocalLog;
import java.util.List;
import java.util.SortedMap;

/// What only one node knows. Nodes send it to each other.
///
/// @param problems they name no topic, because a client may not be allowed to describe it
/// @param led the partitions that this node leads and that use the store, by topic and partition
public record NodeStorage(List<String> problems, SortedMap<String, SortedMap<Integer, LocalLog>> led) {}
