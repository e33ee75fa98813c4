/// `chronik backup`: the state of the continuous backup, an immediate backup, and reading one back.
@NullMarked
package io.chronik.cli.backup;

import org.jspecify.annotations.NullMarked;
