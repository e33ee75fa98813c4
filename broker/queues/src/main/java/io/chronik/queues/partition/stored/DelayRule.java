package io.chronik.queues.partition.stored;

import io.chronik.queues.partition.scan.DueForms;

/// The settings that decide which records enter a due index. They are stored with it, so that the same records are
/// found again after the settings have changed.
///
/// @param maxDelayMs how far a valid due time may lie after the record's timestamp
/// @param includesKeyed false while records with a key wait in their key's queue instead
public record DelayRule(String header, long maxDelayMs, DueForms forms, boolean includesKeyed) {}
