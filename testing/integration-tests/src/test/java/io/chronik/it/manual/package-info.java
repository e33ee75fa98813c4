/// Runs the commands of the manual's pages, so that a page cannot show a command that does not work. Start at
/// [io.chronik.it.manual.ManualPage].
@NullMarked
package io.chronik.it.manual;

import org.jspecify.annotations.NullMarked;
