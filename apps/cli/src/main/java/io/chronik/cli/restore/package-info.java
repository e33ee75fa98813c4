/// `chronik backup report`, and the text of a restore's report, which `chronik topic restore` shows too.
@NullMarked
package io.chronik.cli.restore;

import org.jspecify.annotations.NullMarked;
