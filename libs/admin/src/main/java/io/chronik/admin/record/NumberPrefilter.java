package io.chronik.admin.record;

/// Rules out a JSON text without parsing it, if every field called `name` has a short, plain number outside the
/// range. Does not handle escapes.
record NumberPrefilter(TextFinder name, double least, double most) {
    /// A `double` represents this many digits exactly.
    private static final int MAX_LENGTH = 15;

    static NumberPrefilter of(String name, String operator, double number) {
        return new NumberPrefilter(
                new TextFinder('"' + name + '"'),
                "<!".indexOf(operator.charAt(0)) >= 0 ? Double.NEGATIVE_INFINITY : number,
                ">!".indexOf(operator.charAt(0)) >= 0 ? Double.POSITIVE_INFINITY : number);
    }

    boolean mayBeIn(ByteRange run) {
        byte[] bytes = run.array();
        for (int at = name.endIn(run, run.from()); at >= 0; at = name.endIn(run, at)) {
            while (at < run.to() && (bytes[at] == ':' || bytes[at] == ' ')) at++;
            double number = numberAt(bytes, at, Math.min(run.to(), at + MAX_LENGTH));
            if (Double.isNaN(number) || (number >= least && number <= most)) return true;
        }
        return false;
    }

    /// Parses digits with an optional sign and decimal point that end before `to`. Returns NaN for anything else.
    private static double numberAt(byte[] bytes, int from, int to) {
        boolean negative = from < to && bytes[from] == '-';
        long digits = 0;
        long divisor = 0;
        for (int at = negative ? from + 1 : from; at < to; at++) {
            byte next = bytes[at];
            if (next == ',' || next == '}') return (double) (negative ? -digits : digits) / Math.max(1, divisor);
            if (next == '.') {
                divisor = 1;
            } else if (next >= '0' && next <= '9') {
                digits = 10 * digits + next - '0';
                divisor *= 10;
            } else {
                break;
            }
        }
        return Double.NaN;
    }
}
