/// `chronik scrub`.
@NullMarked
package io.chronik.cli.scrub;

import org.jspecify.annotations.NullMarked;
