/// The clients of a work queue: a producer of jobs, and Java share consumers that accept them.
@NullMarked
package io.chronik.bench.load.queue;

import org.jspecify.annotations.NullMarked;
