package io.chronik.schemas;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.math.BigDecimal;

/// Makes Jackson build a tree with every digit of a fraction. Unlike Jackson's own setting for that, it keeps the sign
/// of `-0.0`, which a [BigDecimal] cannot hold.
public final class ExactNumberParser extends JsonParserDelegate {
    public ExactNumberParser(JsonParser parser) {
        super(parser);
    }

    @Override
    public NumberTypeFP getNumberTypeFP() throws IOException {
        String text = getText();
        boolean isNegativeZero = text.startsWith("-") && new BigDecimal(text).signum() == 0;
        return isNegativeZero ? NumberTypeFP.DOUBLE64 : NumberTypeFP.BIG_DECIMAL;
    }
}
