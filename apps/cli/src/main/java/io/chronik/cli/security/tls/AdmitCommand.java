package io.chronik.cli.security.tls;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Output;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.protocol.Failure;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.tls.ClusterTls;
import io.chronik.tls.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik security admit`: issues the key and certificate that a new node needs to join a cluster that requires
/// TLS. Works offline.
@Command(
        name = "admit",
        description = {
            "Issue a certificate for a new node, so that it can join a cluster that requires TLS.",
            "Writes the key and certificate into the node's data directory. Run it before the node's first start."
        },
        footer = {
            "",
            "Examples:",
            "  chronik security admit 4 --data-dir node-4 --name 10.0.0.4",
            "  chronik start --node-id 4 --data-dir node-4 --join 10.0.0.1:9093",
        })
public final class AdmitCommand extends BaseCommand {
    private record Result(int node, String directory, String until, Collection<String> hosts) {}

    @Mixin
    private final Output output = new Output();

    @Mixin
    private final DirectoryOption directory = new DirectoryOption();

    @Parameters(paramLabel = "NODE", description = "The new node's ID, as in chronik start --node-id.")
    private int node;

    @Option(
            names = "--data-dir",
            required = true,
            paramLabel = "DIR",
            description = "The new node's data directory. If the node runs on another machine, copy the directory"
                    + " there.")
    private Path dataDir = Path.of("");

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "HOST",
            description = "A host name or IP address that clients use to reach the node. Can be repeated.")
    private List<String> hosts = List.of();

    @Override
    public Integer call() {
        CertificateHosts.check(hosts, spec.commandLine());
        if (node < 0) throw usage("the node ID must be 0 or greater");
        SecurityDirectory caFiles = directory.open();
        CertificateAuthority authority = caFiles.authority()
                .orElseThrow(() -> new Failure("no CA found in " + caFiles
                        + "; pass the directory that `chronik security init` created with --directory"));
        output.show(admit(authority, Instant.now()), out -> {
            out.println("node " + node + " can now join cluster " + authority.clusterId());
            out.println("start it with --node-id " + node + " --data-dir " + dataDir + " --join HOST:PORT, then run"
                    + " `chronik security init` again");
        });
        return 0;
    }

    /// Writes the certificate last, because the node ignores the other files without it.
    private Result admit(CertificateAuthority authority, Instant now) {
        if (Files.exists(dataDir.resolve(NodeProperties.FILE_NAME)))
            throw new Failure(
                    dataDir + " belongs to a node that has already started; use `chronik security renew` to issue a new"
                            + " certificate for it");
        SecurityDirectory files = SecurityDirectory.in(dataDir.resolve(ClusterTls.DIRECTORY));
        KeyPair keys = files.read(ClusterTls.KEY)
                .map(text -> Pems.pair(text, files.file(ClusterTls.KEY).toString()))
                .orElseGet(() -> make(files));
        Collection<String> names = CertificateHosts.all(hosts);
        List<X509Certificate> chain =
                authority.sign(new NodeCertificateRequest(keys.getPublic(), hosts), node, names, now, directory.life());
        files.write(ClusterTls.AUTHORITIES, Pem.text(authority.trusted()));
        files.write(ClusterTls.SECURITY, SecurityMode.REQUIRED);
        files.write(ClusterTls.CERTIFICATE, Pem.text(chain));
        return new Result(
                node, files.toString(), ClusterTlsSetup.day(chain.getFirst()).toString(), names);
    }

    private static KeyPair make(SecurityDirectory files) {
        KeyPair made = CertificateSigner.newKeys();
        files.write(ClusterTls.KEY, Pems.text(made));
        return made;
    }
}
