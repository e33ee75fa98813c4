/// Runs Chronik for an application's tests (docs/testing.md, docs/design/junit.md). [ChronikExtension] and
/// [EmbeddedChronik] are the only public API. The module is compiled for Java 17, and Spring is optional.
@NullMarked
package io.chronik.junit;

import org.jspecify.annotations.NullMarked;
