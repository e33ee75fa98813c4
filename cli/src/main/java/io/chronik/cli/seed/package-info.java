/// What a new cluster is filled with: the topics and records of `--seed` and `KAFKA_CREATE_TOPICS`, and the demo.
@NullMarked
package io.chronik.cli.seed;

import org.jspecify.annotations.NullMarked;
