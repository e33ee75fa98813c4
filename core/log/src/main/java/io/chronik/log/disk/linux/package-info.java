/// The parts of Linux that Java has no API for. It depends on nothing else in the log.
///
/// [LinuxCalls] makes the system calls, [MountTable] and [ProcessIo] read `/proc`, and [SyncfsSupport] knows which
/// kernels and file systems report failed writes.
@NullMarked
package io.chronik.log.disk.linux;

import org.jspecify.annotations.NullMarked;
