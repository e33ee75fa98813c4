package io.chronik.simulator.environment;

/// The kinds of fault that a seed injects, each with its rate. Most seeds leave most kinds out, so that one fault
/// does not hide another. A period of 0 means never.
public record Faults(
        double lossPercent,
        double slowMessagePercent,
        double verySlowMessagePercent,
        double slowSyncPercent,
        boolean journal,
        int disconnectGraceMs,
        boolean balancesLeaders,
        double lostIsrAnswerPercent,
        double lateMetadataPercent,
        int fetchAgainMs,
        int killMs,
        int powerCutMs,
        int cleanStopMs,
        int crashAllMs,
        int loseDiskMs,
        int stopMs,
        int cutMs,
        int moveLeaderMs,
        int disconnectMs,
        int controllerChangeMs,
        int reassignMs,
        int configureMs,
        int deleteRecordsMs) {
    /// @param rarity how many times longer than usual the periods are
    /// @param delayRarity how many times rarer than usual messages and syncs are slow or lost
    public static Faults of(SeededRandom chance, int rarity, int delayRarity) {
        double perPercent = 10.0 * delayRarity;
        return new Faults(
                chance.percent(50) ? 0 : chance.between(1, 60) / perPercent,
                chance.percent(40) ? 0 : chance.between(1, 150) / perPercent,
                chance.percent(60) ? 0 : chance.between(1, 40) / perPercent,
                chance.percent(50) ? 0 : chance.between(1, 200) / perPercent,
                chance.percent(3),
                (int) (chance.percent(50) ? chance.between(0, 20) : chance.between(20, 150)),
                chance.percent(30),
                chance.percent(60) ? 0 : chance.between(10, 70),
                chance.percent(60) ? 0 : chance.between(10, 60),
                (int) (chance.percent(50) ? chance.between(5, 40) : chance.between(50, 200)),
                rarity * period(chance, 40, 200, 1_500),
                rarity * period(chance, 60, 150, 1_500),
                rarity * period(chance, 20, 300, 1_500),
                rarity * period(chance, 10, 700, 2_500),
                rarity * period(chance, 20, 200, 1_500),
                rarity * period(chance, 30, 200, 1_000),
                rarity * period(chance, 40, 100, 1_000),
                rarity * period(chance, 60, 40, 600),
                rarity * period(chance, 40, 100, 1_000),
                rarity * period(chance, 50, 50, 800),
                rarity * period(chance, 30, 200, 1_500),
                rarity * period(chance, 20, 100, 800),
                rarity * period(chance, 30, 100, 800));
    }

    private static int period(SeededRandom chance, int percent, int low, int high) {
        return chance.percent(percent) ? (int) chance.between(low, high) : 0;
    }
}
