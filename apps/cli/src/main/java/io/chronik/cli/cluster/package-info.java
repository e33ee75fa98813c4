/// `chronik cluster status` and `chronik health`. They print what `io.chronik.admin.cluster` computes. Start
/// reading at [HealthCommand].
@NullMarked
package io.chronik.cli.cluster;

import org.jspecify.annotations.NullMarked;
