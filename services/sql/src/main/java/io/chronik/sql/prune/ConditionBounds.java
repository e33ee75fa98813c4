package io.chronik.sql.prune;

import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.table.ScanBounds;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Finds the bounds within which a scan's record must be for a condition to be true. Only comparisons set bounds, so a
/// condition with bounds is never true for NULL. That is why it can narrow the outer side of a join.
record ConditionBounds(
        FromScope scope, ColumnLineage.Scan scan, BiFunction<SyntaxNode, Constant.Unit, Optional<BigDecimal>> values) {
    private static final long DAY_MS = 86_400_000;

    private enum Order {
        LESS,
        EQUAL,
        GREATER
    }

    /// A comparison as the orders for which it is true.
    private static final Map<String, Set<Order>> COMPARISONS = Map.of(
            "COMPARE_EQUAL", Set.of(Order.EQUAL),
            "COMPARE_NOTEQUAL", Set.of(Order.LESS, Order.GREATER),
            "COMPARE_LESSTHAN", Set.of(Order.LESS),
            "COMPARE_LESSTHANOREQUALTO", Set.of(Order.LESS, Order.EQUAL),
            "COMPARE_GREATERTHAN", Set.of(Order.GREATER),
            "COMPARE_GREATERTHANOREQUALTO", Set.of(Order.GREATER, Order.EQUAL));

    /// An axis as an expression shows it: plain, as `epoch_ms(_timestamp)`, or as `_timestamp::DATE`.
    private record Operand(ColumnLineage.Axis axis, Constant.Unit unit) {}

    /// The bounds for `condition` to have the value `truth`, and not NULL.
    ScanBounds bounds(SyntaxNode condition, boolean truth) {
        List<SyntaxNode> children = condition.list("children");
        return switch (condition.type()) {
            case "CONJUNCTION_AND", "CONJUNCTION_OR" -> {
                List<ScanBounds> parts =
                        children.stream().map(child -> bounds(child, truth)).toList();
                yield condition.type().equals("CONJUNCTION_AND") == truth
                        ? BoundsAlgebra.every(parts)
                        : BoundsAlgebra.any(parts);
            }
            case "OPERATOR_NOT" -> bounds(children.getFirst(), !truth);
            case "COMPARE_IN" -> in(children, truth);
            case "COMPARE_NOT_IN" -> in(children, !truth);
            case "COMPARE_BETWEEN" -> between(condition, truth);
            default -> comparison(condition, truth);
        };
    }

    private ScanBounds comparison(SyntaxNode condition, boolean truth) {
        Set<Order> whenTrue = COMPARISONS.get(condition.type());
        if (whenTrue == null) return ScanBounds.ALL;
        boolean isFlipped = operand(condition.child("left")).isEmpty();
        List<Order> orders = Stream.of(Order.values())
                .filter(order -> whenTrue.contains(order) == truth)
                .map(order ->
                        !isFlipped || order == Order.EQUAL ? order : order == Order.LESS ? Order.GREATER : Order.LESS)
                .toList();
        return with(
                condition.child(isFlipped ? "right" : "left"),
                List.of(condition.child(isFlipped ? "left" : "right")),
                (operand, constants) -> where(operand, constants.getFirst(), orders));
    }

    private ScanBounds between(SyntaxNode condition, boolean truth) {
        List<SyntaxNode> ends = List.of(condition.child("lower"), condition.child("upper"));
        return with(
                condition.child("input"),
                ends,
                (operand, constants) -> truth
                        ? BoundsAlgebra.every(List.of(
                                where(operand, constants.getFirst(), List.of(Order.GREATER, Order.EQUAL)),
                                where(operand, constants.getLast(), List.of(Order.LESS, Order.EQUAL))))
                        : BoundsAlgebra.any(List.of(
                                where(operand, constants.getFirst(), List.of(Order.LESS)),
                                where(operand, constants.getLast(), List.of(Order.GREATER)))));
    }

    private ScanBounds in(List<SyntaxNode> children, boolean truth) {
        if (children.size() < 2) return ScanBounds.ALL;
        List<Order> orders = truth ? List.of(Order.EQUAL) : List.of(Order.LESS, Order.GREATER);
        return with(children.getFirst(), children.subList(1, children.size()), (operand, constants) -> {
            List<ScanBounds> parts = constants.stream()
                    .map(value -> where(operand, value, orders))
                    .toList();
            return truth ? BoundsAlgebra.any(parts) : BoundsAlgebra.every(parts);
        });
    }

    /// All constants must be known, because together they decide the type of the comparison.
    private ScanBounds with(
            SyntaxNode input, List<SyntaxNode> constants, BiFunction<Operand, List<BigDecimal>, ScanBounds> bounds) {
        Optional<Operand> operand = operand(input);
        if (operand.isEmpty()) return ScanBounds.ALL;
        List<BigDecimal> known = constants.stream()
                .flatMap(constant -> values.apply(constant, operand.get().unit()).stream())
                .toList();
        return known.size() == constants.size() ? bounds.apply(operand.get(), known) : ScanBounds.ALL;
    }

    private Optional<Operand> operand(SyntaxNode expression) {
        if (expression.expressionClass().equals("CAST")
                && SqlNames.fold(expression.child("type_expr").text("type_name"))
                        .equals("date")) return timestamp(expression.child("child"), Constant.Unit.DATE);
        if (expression.expressionClass().equals("FUNCTION")
                && expression.path().equals(List.of("epoch_ms"))
                && expression.arguments().size() == 1)
            return timestamp(expression.arguments().getFirst(), Constant.Unit.NUMBER);
        return axis(expression)
                .map(axis -> new Operand(
                        axis, axis == ColumnLineage.Axis.TIMESTAMP ? Constant.Unit.INSTANT : Constant.Unit.NUMBER));
    }

    private Optional<Operand> timestamp(SyntaxNode column, Constant.Unit unit) {
        return axis(column).filter(axis -> axis == ColumnLineage.Axis.TIMESTAMP).map(axis -> new Operand(axis, unit));
    }

    private Optional<ColumnLineage.Axis> axis(SyntaxNode column) {
        return scope.originsOf(column).stream()
                .filter(origin -> origin.scan().equals(scan))
                .map(ColumnLineage.Origin::axis)
                .findFirst();
    }

    private static ScanBounds where(Operand operand, BigDecimal value, List<Order> orders) {
        long floor = value.setScale(0, RoundingMode.FLOOR).longValueExact();
        long ceiling = value.setScale(0, RoundingMode.CEILING).longValueExact();
        List<ScanBounds> parts = new ArrayList<>();
        for (Order order : orders) {
            var interval = switch (order) {
                case LESS -> new ScanBounds.Interval(Long.MIN_VALUE, ceiling - 1);
                case EQUAL -> new ScanBounds.Interval(ceiling, floor);
                case GREATER -> new ScanBounds.Interval(floor + 1, Long.MAX_VALUE);
            };
            parts.add(BoundsAlgebra.on(
                    operand.axis(), operand.unit() == Constant.Unit.DATE ? inAnyZone(interval) : interval));
        }
        return BoundsAlgebra.any(parts);
    }

    /// No time zone is a whole day away from UTC.
    private static ScanBounds.Interval inAnyZone(ScanBounds.Interval days) {
        return new ScanBounds.Interval(
                days.first() == Long.MIN_VALUE ? Long.MIN_VALUE : (days.first() - 1) * DAY_MS,
                days.last() == Long.MAX_VALUE ? Long.MAX_VALUE : (days.last() + 2) * DAY_MS);
    }
}
