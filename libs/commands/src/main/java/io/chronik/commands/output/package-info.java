/// Output of commands: tables or JSON on standard output, errors on standard error, and help. Everything goes
/// through [Terminal], which escapes untrusted text. Start reading at [Output].
@NullMarked
package io.chronik.commands.output;

import org.jspecify.annotations.NullMarked;
