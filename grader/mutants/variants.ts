/** All variants: correct Rafts that differ from the reference. No scenario may deduct points from them. */

import { combined } from './correct/combined.ts';
import { elections } from './correct/elections.ts';
import { jointVariants } from './correct/joint.ts';
import { membership } from './correct/membership.ts';
import { production } from './correct/production.ts';
import { replication } from './correct/replication.ts';
import { diskVariants } from './correct/slow-disk.ts';
import { steady } from './correct/steady.ts';
import { storage } from './correct/storage.ts';
import { change, type Variant, variantsOf } from './mutant.ts';

const unchanged = variantsOf({
  reference: { story: 'The unchanged reference.', edits: [] },
  extended: {
    story: 'The reference with all its extensions, in labs 2A to 2E.',
    edits: [
      change.raft(
        'export const raft: Raft = {',
        "import { extend as layered } from './extensions/index.ts';\nexport const raft: Raft = layered({",
      ),
      change.raft('changeServers,\n};', 'changeServers,\n});'),
    ],
  },
});

/** These share no code with the reference, so they expose scenarios that rely on its habits. */
const fromScratch = variantsOf({
  least: {
    story: `The smallest Raft that Figure 2 and §7 allow, written from scratch. A leader sends everything after
      matchIndex, and every handler writes the whole state to disk.`,
    lacks: 'membership',
    folder: 'least',
    edits: [],
  },
  conversing: {
    story: `Another Raft written from scratch. Heartbeats have no entries. A leader sends entries and snapshots to each
      follower one request at a time and ignores responses to older requests. Servers that know a leader vote for no
      other server, and a leader that hears from no majority steps down.`,
    folder: 'conversing',
    edits: [],
  },
  unlayered: {
    story: `A Raft without layers, written from the handouts alone. A leader has no election timer, and counts the
      heartbeats since each response. It remembers the latest Reconfigure. Followers deny pre-votes silently, and
      forward TransferLeadership.`,
    folder: 'unlayered',
    isExtended: true,
    edits: [],
  },
  'disk-aware': {
    story: `A Raft whose handlers know of the slow disk, written from the handouts alone. Three writes can be in flight. A
      message waits only until the disk has what it promises, and a new term drops it. A candidate asks early, and may
      append its no-op in the step of a notice.`,
    folder: 'disk-aware',
    hasSlowDisk: true,
    edits: [],
  },
});

/** In the order in which they are tested and shown. */
export const variants: readonly Variant[] = [
  unchanged,
  elections,
  replication,
  storage,
  membership,
  production,
  combined,
  steady,
  fromScratch,
  jointVariants,
  diskVariants,
].flatMap((table) => Object.values<Variant>(table));
