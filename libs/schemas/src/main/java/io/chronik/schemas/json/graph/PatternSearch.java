package io.chronik.schemas.json.graph;

import io.chronik.schemas.json.graph.PatternTree.Anchor;
import io.chronik.schemas.json.graph.PatternTree.Choice;
import io.chronik.schemas.json.graph.PatternTree.Look;
import io.chronik.schemas.json.graph.PatternTree.Node;
import io.chronik.schemas.json.graph.PatternTree.Repeat;
import io.chronik.schemas.json.graph.PatternTree.Sequence;
import io.chronik.schemas.json.graph.PatternTree.Single;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Searches one text for a pattern that RE2/J cannot run, without backtracking and within a [WorkBudget].
///
/// Each part of the pattern maps the set of positions before it to the set of positions after it. A lookbehind holds
/// where its body ends when it starts anywhere; a lookahead is the same, read backwards. Each is worked out once.
final class PatternSearch {
    private final int[] text;
    private final WorkBudget budget;
    private final IdentityHashMap<Look, BitSet> looks = new IdentityHashMap<>();
    private final IdentityHashMap<Single, Map<Integer, Boolean>> tested = new IdentityHashMap<>();

    private PatternSearch(String text, WorkBudget budget) {
        this.text = text.codePoints().toArray();
        this.budget = budget;
    }

    static boolean finds(Node pattern, String text, WorkBudget budget) {
        budget.spend(20L + text.length());
        return new PatternSearch(text, budget).fromAnywhere(pattern, true).length > 0;
    }

    private int[] fromAnywhere(Node node, boolean forward) {
        return advance(node, IntStream.rangeClosed(0, text.length).toArray(), forward);
    }

    /// @param from distinct positions, which are not changed
    private int[] advance(Node node, int[] from, boolean forward) {
        budget.spend(3 + 2L * from.length);
        if (from.length == 0) return from;
        return switch (node) {
            case Single single -> step(single, from, forward);
            case Anchor anchor -> filter(from, at -> holds(anchor, at));
            case Look look -> {
                BitSet matched = matched(look);
                yield filter(from, at -> matched.get(at) == look.expected());
            }
            case Sequence sequence -> {
                int[] reached = from;
                for (Node part : forward ? sequence.parts() : sequence.parts().reversed())
                    reached = advance(part, reached, forward);
                yield reached;
            }
            case Choice choice -> {
                BitSet reached = new BitSet();
                for (Node branch : choice.branches()) for (int at : advance(branch, from, forward)) reached.set(at);
                yield positions(reached);
            }
            case Repeat repeat -> repeat(repeat, from, forward);
        };
    }

    private int[] step(Single single, int[] from, boolean forward) {
        Map<Integer, Boolean> known = tested.computeIfAbsent(single, _ -> new HashMap<>());
        int[] reached = filter(from, at -> {
            int index = forward ? at : at - 1;
            return index >= 0
                    && index < text.length
                    && known.computeIfAbsent(text[index], point -> test(single, point));
        });
        for (int i = 0; i < reached.length; i++) reached[i] += forward ? 1 : -1;
        return reached;
    }

    private boolean test(Single single, int point) {
        budget.spend(40);
        return single.matches().test(Character.toString(point));
    }

    private int[] repeat(Repeat repeat, int[] from, boolean forward) {
        int[] frontier = from;
        for (int i = 0; i < repeat.min() && frontier.length > 0; i++)
            frontier = advance(repeat.body(), frontier, forward);
        BitSet reached = new BitSet();
        for (int i = repeat.min(); frontier.length > 0; i++) {
            for (int at : frontier) reached.set(at);
            if (i == repeat.max()) break;
            frontier = filter(advance(repeat.body(), frontier, forward), at -> !reached.get(at));
        }
        return positions(reached);
    }

    private BitSet matched(Look look) {
        BitSet matched = looks.get(look);
        if (matched == null) {
            matched = new BitSet();
            for (int at : fromAnywhere(look.body(), !look.ahead())) matched.set(at);
            looks.put(look, matched);
        }
        return matched;
    }

    private boolean holds(Anchor anchor, int at) {
        return switch (anchor) {
            case START -> at == 0;
            case END -> at == text.length;
            case WORD_BOUNDARY -> isWord(at - 1) != isWord(at);
            case NO_WORD_BOUNDARY -> isWord(at - 1) == isWord(at);
        };
    }

    private boolean isWord(int index) {
        if (index < 0 || index >= text.length) return false;
        return text[index] == '_' || (text[index] < 128 && Character.isLetterOrDigit(text[index]));
    }

    private int[] positions(BitSet set) {
        int[] positions = new int[set.cardinality()];
        budget.spend(set.length() / 512L + positions.length);
        for (int i = 0, at = set.nextSetBit(0); at >= 0; at = set.nextSetBit(at + 1)) positions[i++] = at;
        return positions;
    }

    private static int[] filter(int[] positions, IntPredicate keep) {
        int[] kept = new int[positions.length];
        int count = 0;
        for (int at : positions) if (keep.test(at)) kept[count++] = at;
        return count == kept.length ? kept : Arrays.copyOf(kept, count);
    }
}
