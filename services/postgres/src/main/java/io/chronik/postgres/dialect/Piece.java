package io.chronik.postgres.dialect;

/// The term that stands for the tokens from `first` to `end`, exclusive.
record Piece(int first, int end, Term term) {
    Piece with(String text) {
        return new Piece(first, end, term.withText(text));
    }
}
