/** The introduction for readers who know nothing about Raft. */
import { copies, disagreement, oneServer, theGoal, theLog } from './before-raft.ts';
import type { Primer } from './narrator.ts';
import { aLeader, majorities, stillWrong, terms, whoMayLead } from './with-raft.ts';

export const tenMinutes: Primer = {
  id: 'raft-in-ten-minutes',
  title: 'Raft in ten minutes',
  shows: ['state machines'],
  chapters: [
    theGoal,
    oneServer,
    copies,
    disagreement,
    theLog,
    majorities,
    aLeader,
    terms,
    whoMayLead,
    stillWrong,
  ],
};
