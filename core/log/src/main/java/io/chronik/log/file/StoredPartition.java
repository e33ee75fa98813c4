package io.chronik.log.file;

import org.apache.kafka.common.Uuid;

/// A partition that has a directory on disk, whether or not its log is open.
public record StoredPartition(Uuid topicId, int partition) {}
