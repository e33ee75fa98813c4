/// Three real nodes through two years of a shifted clock (`docs/contributing/two-years.md`). Start reading at
/// `TwoYearsCommand`.
@NullMarked
package io.chronik.it.years;

import org.jspecify.annotations.NullMarked;
