/// Disasters on real processes: a lost majority, and a cold backup. The tests run the commands of the manual's pages.
@NullMarked
package io.chronik.it.recovery;

import org.jspecify.annotations.NullMarked;
