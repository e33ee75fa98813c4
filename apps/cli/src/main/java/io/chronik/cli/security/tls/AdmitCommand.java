package io.chronik.cli.security.tls;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Output;
import io.chronik.metadata.security.SecurityMode;
import io.chronik.protocol.Failure;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.directory.NodeProperties;
import io.chronik.tls.ClusterTls;
import io.chronik.tls.Pem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik security admit`: issues the key and certificate that a node needs to reach a cluster that requires TLS,
/// because it is new or its certificate has expired. Works offline.
@Command(
        name = "admit",
        description = {
            "Issue a certificate for a new node, or for a stopped one whose certificate has expired.",
            "Writes the key and certificate into the node's data directory, so that it can join a cluster that"
                    + " requires TLS, or restore the backup of one."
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

    @Parameters(paramLabel = "NODE", description = "The node's ID, as in chronik start --node-id.")
    private int node;

    @Option(
            names = "--data-dir",
            required = true,
            paramLabel = "DIR",
            description = "The node's data directory. If that is on another machine, name a new directory, and copy"
                    + " its tls/ there.")
    private Path dataDir = Path.of("");

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "HOST",
            description = "A host name or IP address that clients use to reach the node. Can be repeated.")
    private List<String> hosts = List.of();

    @Option(
            names = "--new-ca",
            description = "Create a CA if the directory has none, for a cluster that is restored without its old CA.")
    private boolean newAuthority;

    @Override
    public Integer call() {
        CertificateHosts.check(hosts, spec.commandLine());
        if (node < 0) throw usage("the node ID must be 0 or greater");
        SecurityDirectory caFiles = directory.open();
        if (newAuthority && caFiles.authority().isEmpty())
            caFiles.save(CertificateAuthority.make(Uuid.randomUuid().toString(), Instant.now()));
        CertificateAuthority authority = caFiles.authority()
                .orElseThrow(
                        () -> new Failure(
                                "no CA found in " + caFiles
                                        + "; pass the directory that `chronik security init` created with --directory, or use --new-ca for a restore"));
        Instant now = Instant.now();
        caFiles.checkNotExpired(authority, now);
        Optional<NodeProperties> started = NodeProperties.readAny(dataDir);
        Result result = started.isPresent() ? readmit(started.get(), authority, now) : admit(authority, now);
        output.show(result, out -> {
            out.println("node " + node + " can now join cluster " + authority.clusterId());
            out.println(
                    started.isPresent()
                            ? "start it as usual, and run `chronik security renew` once the nodes are ready"
                            : "start it with --node-id " + node + " --data-dir " + dataDir
                                    + " --join HOST:PORT, then run `chronik security init` again");
            if (started.isEmpty())
                out.println(
                        "to restore a backup, start it with --restore URL instead, then run `chronik security rotate`");
        });
        return 0;
    }

    /// The node must be stopped, because it would take the new files for damaged ones.
    private Result readmit(NodeProperties started, CertificateAuthority authority, Instant now) {
        NodeIdentity identity = started.identity();
        // A restored cluster has a CA that was made for another cluster id.
        boolean isOurs = identity.clusterId().equals(authority.clusterId())
                || formerCertificate().map(CertificateSigner::clusterId).equals(Optional.of(authority.clusterId()));
        if (identity.nodeId() != node || !isOurs)
            throw new Failure(dataDir + " belongs to node " + identity.nodeId() + " of cluster " + identity.clusterId()
                    + ", not to node " + node + " of cluster " + authority.clusterId());
        Path lock = dataDir.resolve("lock");
        try (FileChannel channel = Files.exists(lock) ? FileChannel.open(lock, StandardOpenOption.WRITE) : null) {
            if (channel != null && channel.tryLock() == null) throw running();
            Result result = admit(authority, now);
            SecurityDirectory.in(dataDir.resolve(ClusterTls.DIRECTORY))
                    .giveToOwnerOf(dataDir.resolve(NodeProperties.FILE_NAME));
            return result;
        } catch (OverlappingFileLockException ofThisProcess) {
            throw running();
        } catch (IOException e) {
            throw new Failure("cannot lock " + lock + ": " + e, e);
        }
    }

    private Failure running() {
        return new Failure(dataDir + " belongs to a node that has already started and still runs; stop it first, or"
                + " use `chronik security renew` if it is ready");
    }

    /// Keeps the node's key, host names and security mode. Writes the certificate last, because the node ignores
    /// the other files without it.
    private Result admit(CertificateAuthority authority, Instant now) {
        SecurityDirectory files = SecurityDirectory.in(dataDir.resolve(ClusterTls.DIRECTORY));
        KeyPair keys = files.read(ClusterTls.KEY)
                .map(text -> Pems.pair(text, files.file(ClusterTls.KEY).toString()))
                .orElseGet(() -> make(files));
        Collection<String> names = CertificateHosts.all(
                hosts, formerCertificate().map(CertificateHosts::of).orElse(Set.of()));
        List<X509Certificate> chain =
                authority.sign(new SigningRequest(keys.getPublic(), hosts), node, names, now, directory.life());
        files.write(ClusterTls.AUTHORITIES, Pem.text(authority.trusted()));
        if (files.read(ClusterTls.SECURITY).isEmpty()) files.write(ClusterTls.SECURITY, SecurityMode.REQUIRED);
        files.write(ClusterTls.CERTIFICATE, Pem.text(chain));
        return new Result(
                node, files.toString(), ClusterTlsSetup.day(chain.getFirst()).toString(), names);
    }

    private Optional<X509Certificate> formerCertificate() {
        Path tls = dataDir.resolve(ClusterTls.DIRECTORY);
        if (!Files.isDirectory(tls)) return Optional.empty();
        SecurityDirectory files = SecurityDirectory.in(tls);
        String text = files.read(ClusterTls.CERTIFICATE).orElse("");
        return Pems.certificates(text, files.file(ClusterTls.CERTIFICATE).toString()).stream()
                .findFirst();
    }

    private static KeyPair make(SecurityDirectory files) {
        KeyPair made = CertificateSigner.newKeys();
        files.write(ClusterTls.KEY, Pems.text(made));
        return made;
    }
}
