package io.chronik.server.feature;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.Lanes;
import io.chronik.http.AccessLevel;
import io.chronik.http.Route;
import io.chronik.http.protocol.Response;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// An optional feature that runs `fault` at the point that it is named after.
record FaultyFeature(String name, int tag, Runnable fault) implements Feature {
    @Override
    public boolean isOptional() {
        return !name.equals("required");
    }

    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        at("settings");
    }

    @Override
    public boolean isEnabled(NodeSettings settings) {
        at("enabled");
        return true;
    }

    @Override
    public void configure(NodeContext node) {
        node.router().addLazily(List.of("/v1/" + name), this::routes);
        node.metrics().register(families -> {
            families.gauge("chronik_faulty_" + name, "Always 1.").add(1);
            at("metrics");
        });
        node.health().add(() -> {
            at("health");
            return List.of();
        });
        at("configure");
    }

    private List<Route> routes() {
        at("routes");
        return List.of(Route.get("/v1/" + name, AccessLevel.READ, "Responds.").raw(List.of(), _ -> {
            at("http");
            return Response.text(200, "ok");
        }));
    }

    @Override
    public void install(ClusterContext cluster) {
        cluster.apis().addExtension(tag, request -> {
            at("handler");
            Thread.startVirtualThread(request.guarded(() -> {
                at("thread");
                request.reply(new DescribeClusterResponse(new DescribeClusterResponseData().setErrorMessage("ok")));
            }));
        });
        if (name.equals("observer"))
            cluster.apis().observeWith(request -> {
                fault.run();
                return request;
            });
        cluster.metadata().addListener(_ -> at("listener"));
        at("install");
    }

    @Override
    public void prepare(ClusterContext cluster, Consumer<String> waitsFor) {
        at("prepare");
    }

    @Override
    public void start(ServingContext serving) {
        Lanes lanes = serving.node().lanes();
        lanes.lane(name).execute(() -> at("lane"));
        lanes.lane(name).after(1, () -> at("timer"));
        lanes.workers().execute(() -> at("worker"));
        if (name.equals("periodic")) lanes.every(1, fault);
        serving.node().lifecycle().onStop((AutoCloseable) () -> at("close"));
        at("start");
        at("required");
    }

    private void at(String point) {
        if (point.equals(name)) fault.run();
    }
}
