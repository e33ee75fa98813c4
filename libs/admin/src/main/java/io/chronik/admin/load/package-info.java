/// Turns CSV and JSON Lines, as people save them, into records. Whatever is ambiguous is rejected with a message that
/// names the line and the option of `chronik produce` that settles it. Start at [io.chronik.admin.load.CsvRecords].
@NullMarked
package io.chronik.admin.load;

import org.jspecify.annotations.NullMarked;
