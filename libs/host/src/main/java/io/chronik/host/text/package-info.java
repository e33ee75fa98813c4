/// Reads text files the way editors save them: with a byte-order mark, in UTF-16, or with a comment in another
/// encoding. Errors name the file and the line.
///
/// Start reading at [PropertiesFile].
@NullMarked
package io.chronik.host.text;

import org.jspecify.annotations.NullMarked;
