package io.chronik.it.combined;

import io.chronik.it.combined.Steps.Step;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Takes steps on three real nodes, and compares all topics, groups, jobs and tables with a model after each. A
/// nightly run takes all kinds of step in random orders for 30 minutes. `-Dit.seed` repeats a run, and
/// `-Dit.steps=LINK,RECOVER` takes only those.
@Tag("chaos")
class CombinedTest {
    private static final String SAMPLE = "REDRIVE,DELETE_RECORDS,UNDELETE,DISASTER,QUEUE";

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void clientsSeeWhatTheModelSaysWhereverFeaturesMeet() {
        OtherClients.install("python");
        long seed = Long.getLong("it.seed", Soak.NIGHTLY ? System.currentTimeMillis() : 1);
        Random random = new Random(seed);
        List<Step> taken = new ArrayList<>();
        Site site = new Site();
        try (site) {
            Steps steps = new Steps(site, random);
            steps.begin();
            long startMs = System.currentTimeMillis();
            do {
                for (Step step : round(random)) {
                    taken.add(step);
                    steps.take(step);
                    System.out.printf(
                            "chaos: combined seed %d, step %d, %s, passed at %d s%n",
                            seed, taken.size(), step, (System.currentTimeMillis() - startMs) / 1_000);
                }
            } while (System.currentTimeMillis() - startMs < 1_000L * Soak.length(0, 1_800));
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError("seed " + seed + ", steps " + taken + ", files in " + site.directory(), failure);
        }
        TempDirs.delete(site.directory());
    }

    private static List<Step> round(Random random) {
        String named = System.getProperty("it.steps", Soak.NIGHTLY ? "" : SAMPLE);
        if (!named.isEmpty())
            return Stream.of(named.split(",")).map(Step::valueOf).toList();
        List<Step> all = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(all, random);
        return List.copyOf(all);
    }
}
