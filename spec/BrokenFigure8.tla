----- MODULE BrokenFigure8 -----
\* MCFigure8 without the rule of Figure 8: a leader commits any entry that a majority has.
\* This check must fail. TLC shows how two servers apply different entries at one index.
EXTENDS MCFigure8

CommitsOldTerms(s, index) == TRUE
=====
