package io.chronik.cli.node;

import io.chronik.host.names.HostNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Sends the lookups of a node and its child processes through [HostNames], because Kafka's clients and the JDK's HTTP
/// clients resolve names by themselves. Only the distribution has this provider, so an application that embeds a node
/// keeps its own resolver.
public final class NameResolution extends InetAddressResolverProvider {
    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Resolver(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "chronik";
    }

    private static final class Resolver implements InetAddressResolver {
        private final InetAddressResolver system;
        private final Map<Integer, HostNames> byPolicy = new ConcurrentHashMap<>();

        Resolver(InetAddressResolver system) {
            this.system = system;
        }

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            if (host.equals("localhost")) return system.lookupByName(host, policy);
            HostNames names = byPolicy.computeIfAbsent(
                    policy.characteristics(),
                    _ -> new HostNames(name -> system.lookupByName(name, policy).toList()));
            return names.lookUp(host).await(Long.MAX_VALUE).stream();
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return system.lookupByAddress(address);
        }
    }
}
