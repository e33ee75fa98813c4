package io.chronik.cli.seed;

import java.util.List;

/// The comments of the demo's reviews, which are varied enough to be worth searching.
final class DemoReviews {
    private static final List<String> COMPLAINTS = List.of(
            "The %s arrived late, and nobody answered my emails.",
            "The parcel was left in the rain and the %s arrived broken.",
            "Not what the picture shows. I have asked for a refund for the %s.",
            "I was charged twice for the %s and am still waiting for my money.",
            "Two weeks late! The courier took the parcel with the %s to the wrong address.",
            "Far too expensive for what you get. The %s smelled of plastic.",
            "The box was crushed, and part of the %s was missing.");
    private static final List<String> PRAISE = List.of(
            "Would buy the %s again.",
            "Fast delivery, and the %s came in a parcel without any plastic.",
            "I gave the %s to my mother as a birthday present, and she loves it.",
            "Good value. The %s made our mornings at the office much better.",
            "A day late, but support was friendly and the %s made up for it.",
            "Better than the %s from the shop around the corner, at half the price.",
            "Took the %s on a camping trip. No complaints.");

    private DemoReviews() {}

    static String comment(String article, int stars, DemoShop shop) {
        return shop.any(stars > 2 ? PRAISE : COMPLAINTS).replace("%s", article);
    }
}
