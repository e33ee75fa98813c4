/// An application as a load: a producer and consumer groups that run at the same time, and verify every record. Start
/// at [Application].
@NullMarked
package io.chronik.bench.load.app;

import org.jspecify.annotations.NullMarked;
