/** All stories, in the order of the paper. */

import { crashBeforeReply, leaderElection, splitVote } from './elections.ts';
import { brokenLink, brokenLinkWithPreVote, newDataCentre, plannedRestart } from './extensions.ts';
import { bugOf2015, fixOf2015, oneServerAtATime, snapshotOvertakes } from './later-labs.ts';
import { figure7, figure8, figure8Safe, logReplication, partitionHeals } from './replication.ts';
import { earlyAcknowledgement } from './slow-disk.ts';
import type { Story } from './story.ts';

export const stories: readonly Story[] = [
  leaderElection,
  splitVote,
  logReplication,
  partitionHeals,
  figure7,
  figure8,
  figure8Safe,
  crashBeforeReply,
  snapshotOvertakes,
  oneServerAtATime,
  bugOf2015,
  fixOf2015,
  brokenLink,
  brokenLinkWithPreVote,
  plannedRestart,
  newDataCentre,
  earlyAcknowledgement,
];
