/// The console: its routes as scripts use them, and its pages in a browser.
@NullMarked
package io.chronik.it.console;

import org.jspecify.annotations.NullMarked;
