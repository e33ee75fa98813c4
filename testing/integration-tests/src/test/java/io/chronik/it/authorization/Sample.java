package io.chronik.it.authorization;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/// A request that needs permissions, in each of its versions. If it names resources, it names both open and hidden
/// ones.
///
/// @param variant distinguishes the samples of one API
record Sample(ApiKeys api, String variant, int firstVersion, int lastVersion, Make make) {
    /// Null where the version has nothing like it.
    @FunctionalInterface
    interface Make {
        ApiMessage of(Fixtures world, int version);
    }

    static Sample of(ApiKeys api, Make make) {
        return of(api, "", make);
    }

    static Sample of(ApiKeys api, String variant, Make make) {
        int first = api == ApiKeys.PRODUCE ? 3 : api.oldestVersion();
        return new Sample(api, variant, first, api.latestVersion(false), make);
    }

    Sample from(int version) {
        return new Sample(api, variant, version, lastVersion, make);
    }

    Sample upTo(int version) {
        return new Sample(api, variant, firstVersion, version, make);
    }

    String title() {
        return variant.isEmpty() ? api.name() : api.name() + " " + variant;
    }
}
