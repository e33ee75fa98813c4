/// The metadata and rule sets of data contracts, and the GUID that covers them with a schema's text.
///
/// The registry stores and returns both; only serializers run rules. They are kept as canonical JSON, so equal values
/// have equal text. The empty string stands for none.
@NullMarked
package io.chronik.registry.contract;

import org.jspecify.annotations.NullMarked;
