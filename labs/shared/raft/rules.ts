/** The rules that the scenarios of several labs check themselves. */
import { HARMLESS, type Rule } from '../../../grader/index.ts';

export const heartbeatsAreRegular: Rule = {
  id: 'heartbeats-are-regular',
  sentence: 'A leader sends each server a heartbeat at least every 100 milliseconds.',
  paper: '§5.2 and the handout of lab 2A',
  ...HARMLESS.unsettles,
};

export const leaderStays: Rule = {
  id: 'leader-stays',
  sentence:
    'As long as heartbeats arrive, the leader stays leader and no server starts an election.',
  paper: '§5.2',
  ...HARMLESS.unsettles,
};

export const diskIsWhole: Rule = {
  id: 'disk-is-whole',
  sentence:
    'No log entry on the disk of a server has a higher term than the currentTerm on that disk.',
  paper: 'Figure 2, State, and the contract, `data.ts`',
  caps: true,
  reason:
    'After a crash, the server obeys a leader of an older term, which can delete entries that the server has acknowledged.',
};

export const fastBackup: Rule = {
  id: 'fast-backup',
  sentence:
    'With the conflict hints of §5.3, a leader needs about one rejected request per conflicting term, not one per entry.',
  paper:
    '§5.3, "the protocol can be optimized to reduce the number of rejected AppendEntries RPCs"',
  ...HARMLESS.wastes,
};

export const leaderHint: Rule = {
  id: 'leader-hint',
  sentence: 'leaderId is the leader of the current term, or null.',
  paper: '§5.1 and the contract, `data.ts`',
  ...HARMLESS.misleads,
};
