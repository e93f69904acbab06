----- MODULE MCFigure8 -----
\* Figure 8 with three servers: a later leader overwrites an entry that a majority has.
EXTENDS Guides
=====
