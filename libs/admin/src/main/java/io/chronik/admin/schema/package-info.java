/// The client side of the schema registry, for the command line and the console.
/// [io.chronik.admin.schema.RegistryClient] speaks the REST API over any transport.
/// [io.chronik.admin.schema.RecordDecoder] and [io.chronik.admin.schema.RecordEncoder] convert keys and values between
/// the wire format and JSON.
@NullMarked
package io.chronik.admin.schema;

import org.jspecify.annotations.NullMarked;
