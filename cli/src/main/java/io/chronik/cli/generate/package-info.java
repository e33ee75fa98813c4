/// `chronik generate`: files for the programs around a cluster.
@NullMarked
package io.chronik.cli.generate;

import org.jspecify.annotations.NullMarked;
