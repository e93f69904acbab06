/** Sizes beyond the limits that a Raft may have by mistake. */

/** A term that fits neither 16 bits nor a signed integer of 32 bits. */
export const LARGE_TERM = 3_000_000_000;

/** More entries than the usual limits of a batch or a buffer, such as 64, 1,000 and 1,024. */
export const MANY_ENTRIES = 1_030;

/** A text whose length does not fit 16 bits. */
export const LONG_TEXT = 'long'.repeat(17_000);
