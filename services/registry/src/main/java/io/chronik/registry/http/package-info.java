/// The registry over HTTP: media types, percent-decoding, authentication, and the protection against requests that
/// web pages forge. Start reading at [RegistryHttpApi].
@NullMarked
package io.chronik.registry.http;

import org.jspecify.annotations.NullMarked;
