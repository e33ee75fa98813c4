/// `chronik security init`, `finish`, `renew` and `admit`. A certificate authority (CA) on the administrator's
/// machine signs the nodes' certificate requests. Requests and certificates travel as broker settings, so these
/// commands never see a running node's private key. Start reading at [InitCommand], then [ClusterTlsSetup].
/// [SecurityDirectory] holds the files, and [CertificateSigner] creates certificates with Bouncy Castle.
@NullMarked
package io.chronik.cli.security.tls;

import org.jspecify.annotations.NullMarked;
