/// `chronik apply` and `chronik export` (`docs/design/apply.md`). Start reading at [ApplyCommand].
@NullMarked
package io.chronik.cli.apply;

import org.jspecify.annotations.NullMarked;
