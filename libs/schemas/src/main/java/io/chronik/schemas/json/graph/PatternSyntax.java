package io.chronik.schemas.json.graph;

import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates a regular expression from ECMA-262, which JSON Schema prescribes, to the syntax of RE2/J.
/// Syntax that RE2/J lacks is passed on.
final class PatternSyntax {
    private static final String SPACES =
            "\\t-\\r \\xA0\\x{1680}\\x{2000}-\\x{200A}\\x{2028}\\x{2029}\\x{202F}" + "\\x{205F}\\x{3000}\\x{FEFF}";
    private static final String ALL = "\\x00-\\x{10FFFF}";

    /// The general categories by their long names. RE2/J has only the short ones.
    private static final Map<String, String> CATEGORIES = Stream.of(("Letter=L Lowercase_Letter=Ll Uppercase_Letter=Lu"
                            + " Titlecase_Letter=Lt Cased_Letter=LC Modifier_Letter=Lm Other_Letter=Lo Mark=M Combining_Mark=M"
                            + " Nonspacing_Mark=Mn Spacing_Mark=Mc Enclosing_Mark=Me Number=N Decimal_Number=Nd digit=Nd"
                            + " Letter_Number=Nl Other_Number=No Punctuation=P punct=P Connector_Punctuation=Pc"
                            + " Dash_Punctuation=Pd Open_Punctuation=Ps Close_Punctuation=Pe Initial_Punctuation=Pi"
                            + " Final_Punctuation=Pf Other_Punctuation=Po Symbol=S Math_Symbol=Sm Currency_Symbol=Sc"
                            + " Modifier_Symbol=Sk Other_Symbol=So Separator=Z Space_Separator=Zs Line_Separator=Zl"
                            + " Paragraph_Separator=Zp Other=C Control=Cc cntrl=Cc Format=Cf Surrogate=Cs Private_Use=Co"
                            + " Unassigned=Cn")
                    .split(" ", -1))
            .map(pair -> pair.split("=", -1))
            .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

    private final String pattern;
    private final StringBuilder translated = new StringBuilder();

    private int at;
    private boolean inClass;

    private PatternSyntax(String pattern) {
        this.pattern = pattern;
    }

    static String translate(String pattern) {
        var syntax = new PatternSyntax(pattern);
        while (syntax.at < pattern.length()) syntax.translateNext();
        return syntax.translated.toString();
    }

    /// A translated pattern in the JDK's syntax, which knows more Unicode properties.
    static String forJdk(String translated) {
        return translated.replace("\\p{", "\\p{Is").replace("\\P{", "\\P{Is").replace("&&", "&\\&");
    }

    private void translateNext() {
        char next = pattern.charAt(at++);
        if (next == '\\' && at < pattern.length()) {
            translated.append(escape(pattern.charAt(at++)));
        } else if (inClass) {
            inClass = next != ']';
            translated.append(next == '[' ? "\\[" : next);
        } else if (next == '[') {
            translated.append(classStart());
        } else {
            translated.append(next);
        }
    }

    private String classStart() {
        if (skip("]")) return "[^" + ALL + "]";
        if (skip("^]")) return "[" + ALL + "]";
        inClass = true;
        return "[";
    }

    private String escape(char escaped) {
        if (escaped == 's') return inClass ? SPACES : "[" + SPACES + "]";
        if (escaped == 'S' && !inClass) return "[^" + SPACES + "]";
        if (escaped == 'b' && inClass) return codePoint('\b');
        if (escaped == 'c' && at < pattern.length()) return codePoint(pattern.charAt(at++) % 32);
        if (escaped == 'u' && pattern.startsWith("{", at)) return "\\x";
        if (escaped == 'u' && isHexAt(at)) return codePoint(unicodeEscape());
        if ((escaped == 'p' || escaped == 'P') && skip("{")) return "\\" + escaped + "{" + property();
        return "\\" + escaped;
    }

    private String property() {
        var _ = skip("Script=") || skip("sc=") || skip("General_Category=") || skip("gc=");
        int end = Math.max(at, pattern.indexOf('}', at));
        String name = pattern.substring(at, end);
        at = end;
        return CATEGORIES.getOrDefault(name, name);
    }

    private int unicodeEscape() {
        char first = (char) HexFormat.fromHexDigits(pattern, at, at + 4);
        at += 4;
        if (!pattern.startsWith("\\u", at) || !isHexAt(at + 2)) return first;
        char second = (char) HexFormat.fromHexDigits(pattern, at + 2, at + 6);
        if (!Character.isSurrogatePair(first, second)) return first;
        at += 6;
        return Character.toCodePoint(first, second);
    }

    private boolean isHexAt(int start) {
        return start + 4 <= pattern.length()
                && pattern.substring(start, start + 4).chars().allMatch(HexFormat::isHexDigit);
    }

    private boolean skip(String text) {
        boolean found = pattern.startsWith(text, at);
        if (found) at += text.length();
        return found;
    }

    private static String codePoint(int point) {
        return "\\x{" + Integer.toHexString(point) + "}";
    }
}
