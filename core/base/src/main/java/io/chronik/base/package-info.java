/// The few types that every module shares. They use no threads, sockets, files, system clock or randomness.
///
/// Start reading at [Lane], the serial executor on which each stateful component runs. [Invariant] is an assertion
/// that stays enabled in production. [MemoryPool] counts one [MemoryKind] of client-created state against its
/// limit. A [Cap] is an internal size that tests shrink.
@NullMarked
package io.chronik.base;

import org.jspecify.annotations.NullMarked;
