package io.chronik.bench.report;

import static io.chronik.bench.report.Numbers.number;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.cases.Volumes;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/// Draws the end-to-end latency against the throughput as SVG. It has no background, and its colours are readable on
/// both light and dark pages.
final class LatencyChart {
    private static final String TITLE = "End-to-end latency against throughput, one node on a cloud volume";
    private static final String GREY = "#737c86";
    private static final int LEFT = 70;
    private static final int RIGHT = 690;
    private static final int TOP = 70;
    private static final int BOTTOM = 340;
    private static final int RATE_STEP = 10_000;

    private record Point(double rate, double ms) {}

    private record Line(String label, String style, List<Point> points) {}

    private final List<Line> lines = new ArrayList<>();
    private final int maxRate = Collections.max(Volumes.CHART_RATES);

    /// The latency axis spans these powers of ten, in ms.
    private final int firstPower;

    private final int lastPower;

    LatencyChart(Results results) {
        addLines(results, Cases.CHRONIK, "Chronik", "#2f81f7");
        addLines(results, Cases.KAFKA, "Kafka", "#db6d28");
        double[] powers = lines.stream()
                .flatMap(line -> line.points.stream())
                .mapToDouble(point -> Math.log10(point.ms))
                .toArray();
        firstPower = (int) Math.floor(Arrays.stream(powers).min().orElse(0));
        lastPower = (int) Math.floor(Arrays.stream(powers).max().orElse(0)) + 1;
    }

    private void addLines(Results results, String broker, String name, String colour) {
        String style = "stroke='" + colour + "' fill='" + colour + "'";
        lines.add(new Line(name + " p99", style, points(results, broker, Metric.P99_MS)));
        lines.add(new Line(name + " p50", style + " stroke-dasharray='6 4'", points(results, broker, Metric.P50_MS)));
    }

    /// The rate is the achieved one, which is below the offered one if the broker falls behind.
    private static List<Point> points(Results results, String broker, String metric) {
        List<Point> points = new ArrayList<>();
        for (int offered : Volumes.CHART_RATES) {
            String name = Volumes.atRate(offered);
            Statistics.of(results.values(name, broker, Metric.RECORDS_PER_SECOND))
                    .flatMap(rate -> Statistics.of(results.values(name, broker, metric))
                            .map(latency -> new Point(rate.median(), latency.median())))
                    .ifPresent(points::add);
        }
        return points;
    }

    /// The figures in words, for readers who cannot see the chart.
    String description() {
        StringBuilder out = new StringBuilder(TITLE + ".");
        for (Line line : lines) {
            if (line.points.isEmpty()) continue;
            out.append(line.points.stream()
                    .map(point -> number(point.ms) + " ms at " + number(100 * Math.rint(point.rate / 100)) + "/s")
                    .collect(Collectors.joining(", ", " " + line.label + ": ", ".")));
        }
        return out.toString();
    }

    String svg() {
        List<String> out = new ArrayList<>();
        out.add("<svg xmlns='http://www.w3.org/2000/svg' width='720' height='400' viewBox='0 0 720 400' role='img'"
                + " font-family='sans-serif' font-size='14' fill='" + GREY + "'>");
        out.add("<title>" + description() + "</title>");
        out.add(text(LEFT, 22, "start", TITLE));
        drawAxes(out);
        for (int i = 0; i < lines.size(); i++) draw(out, lines.get(i), LEFT + 155 * i);
        out.add("</svg>\n");
        return String.join("\n", out);
    }

    private void drawAxes(List<String> out) {
        for (int power = firstPower; power <= lastPower; power++) {
            double ms = Math.pow(10, power);
            out.add(gridLine(LEFT, y(ms), RIGHT, y(ms)));
            out.add(text(LEFT - 8, y(ms) + 5, "end", Numbers.plain(ms)));
            if (power == lastPower) break;
            for (int times : new int[] {2, 5}) {
                out.add(gridLine(LEFT, y(times * ms), RIGHT, y(times * ms)));
                out.add(text(LEFT - 8, y(times * ms) + 5, "end", Numbers.plain(times * ms)));
            }
        }
        for (int rate = 0; rate <= maxRate; rate += RATE_STEP) {
            out.add(gridLine(x(rate), TOP, x(rate), BOTTOM));
            out.add(text(x(rate), BOTTOM + 20, "middle", Numbers.plain(rate)));
        }
        out.add(text((LEFT + RIGHT) / 2, BOTTOM + 48, "middle", "records of 1 KiB per second"));
        out.add("<g transform='rotate(-90)'>" + text(-(TOP + BOTTOM) / 2, 18, "middle", "latency in ms (logarithmic)")
                + "</g>");
    }

    private void draw(List<String> out, Line line, int legendX) {
        out.add(text(legendX + 38, 51, "start", line.label));
        out.add("<g stroke-width='2' " + line.style + ">");
        out.add("<path d='M" + legendX + " 46h30'/>");
        out.add(line.points.stream()
                .map(point -> x(point.rate) + "," + y(point.ms))
                .collect(Collectors.joining(" ", "<polyline fill='none' points='", "'/>")));
        for (Point point : line.points)
            out.add("<circle stroke='none' r='4' cx='" + x(point.rate) + "' cy='" + y(point.ms) + "'/>");
        out.add("</g>");
    }

    private long x(double rate) {
        return Math.round(LEFT + (RIGHT - LEFT) * rate / maxRate);
    }

    private long y(double ms) {
        return Math.round(BOTTOM - (BOTTOM - TOP) * (Math.log10(ms) - firstPower) / (lastPower - firstPower));
    }

    private static String gridLine(long fromX, long fromY, long toX, long toY) {
        return "<path d='M" + fromX + " " + fromY + "L" + toX + " " + toY + "' stroke='" + GREY + "' opacity='0.3'/>";
    }

    private static String text(long x, long y, String anchor, String text) {
        return "<text x='" + x + "' y='" + y + "' text-anchor='" + anchor + "'>" + text + "</text>";
    }
}
