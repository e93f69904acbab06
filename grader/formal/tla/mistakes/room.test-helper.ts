/** A tiny specification for the tests of mistakes: people enter and leave a room for two. */

export const ROOM = `---- MODULE Raft ----
EXTENDS Naturals
VARIABLE inside
HasRoom(n) == n < 2
IsOccupied(n) == n > 0 /\\ n # 7
Unused(n) == n < 5
Init == inside = 0
Enter == HasRoom(inside) /\\ inside' = inside + 1
Leave == IsOccupied(inside) /\\ inside' = inside - 1
Next == Enter \\/ Leave
====`;

export const ROOM_MODEL = `---- MODULE MCRoom ----
EXTENDS Raft
Fits == inside \\in 0..2
====`;

export const ROOM_CONFIG = 'INIT Init\nNEXT Next\nINVARIANT Fits\n';
