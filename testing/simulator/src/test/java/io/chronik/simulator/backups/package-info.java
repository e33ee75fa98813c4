/// Backup points under faults. [io.chronik.simulator.backups.SimulatedBackups] runs the controller's backup task in
/// each process, and restores every point that reaches the store.
@NullMarked
package io.chronik.simulator.backups;

import org.jspecify.annotations.NullMarked;
