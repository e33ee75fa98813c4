package io.chronik.metadata;

import io.chronik.metadata.election.FormerDirectory;
import io.chronik.metadata.link.LinksImage;
import io.chronik.metadata.recovery.RecoveryImage;
import io.chronik.metadata.security.SecurityImage;
import io.chronik.metadata.share.AwaitedGroups;
import io.chronik.metadata.tier.TiersImage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.pcollections.PMap;

/// A mutable copy of a [ClusterImage], so that a change names only the parts that it replaces.
final class ImageDraft {
    long appliedIndex;
    PMap<String, TopicImage> topicsByName;
    PMap<Uuid, TopicImage> topicsById;
    PMap<Integer, NodeImage> nodes;
    PMap<ConfigResource, PMap<String, String>> configs;
    long nextProducerId;
    PMap<String, Short> features;
    BalancingImage balancing;
    ReplicaIndex replicas;
    SecurityImage security;
    LinksImage links;
    RecoveryImage recovery;
    TrashImage trash;
    TiersImage tiers;
    PMap<Uuid, AwaitedGroups> awaitedGroups;
    PMap<Uuid, FormerDirectory> formerDirectories;

    ImageDraft(ClusterImage image) {
        appliedIndex = image.appliedIndex();
        topicsByName = image.topicsByName();
        topicsById = image.topicsById();
        nodes = image.nodes();
        configs = image.configs();
        nextProducerId = image.nextProducerId();
        features = image.features();
        balancing = image.balancing();
        replicas = image.replicas();
        security = image.security();
        links = image.links();
        recovery = image.recovery();
        trash = image.trash();
        tiers = image.tiers();
        awaitedGroups = image.awaitedGroups();
        formerDirectories = image.formerDirectories();
    }

    ClusterImage build() {
        return new ClusterImage(
                appliedIndex,
                topicsByName,
                topicsById,
                nodes,
                configs,
                nextProducerId,
                features,
                balancing,
                replicas,
                security,
                links,
                recovery,
                trash,
                tiers,
                awaitedGroups,
                formerDirectories);
    }
}
