/// The sizes and rates in the console's lists. They are measured by the requests that show them, and null if unknown.
@NullMarked
package io.chronik.console.usage;

import org.jspecify.annotations.NullMarked;
