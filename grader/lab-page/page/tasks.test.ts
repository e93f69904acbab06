import { expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { kitSkeleton } from '../../publish/handout/kit-files.ts';
import { webHandouts } from '../../publish/site/lab-handouts.ts';
import { isServiceLab } from '../../run/lab.ts';
import { filesWhere, isOfService } from '../files/file-names.ts';
import { namesInTask, placeOf } from './places.ts';

/** The function or file that each step opens. After `-`, the editor stays where it is. */
const OPENED: Readonly<Record<string, string>> = {
  '2A': 'restart updateTerm handleRequestVoteRequest handleRequestVoteResponse updateTerm isQuorum armElectionTimer -',
  '2B': 'entryAt handleAppendEntriesRequest - isUpToDate clientRequest handleAppendEntriesResponse commitIndexOfLeader clientRequest handleAppendEntriesResponse -',
  '2C': 'restart restart - - handleAppendEntriesRequest -',
  '2D': 'log.ts restart handleInstallSnapshotRequest handleInstallSnapshotRequest handleInstallSnapshotResponse log.ts -',
  '2E': 'configuration electionTimeout changeServers electionTimeout handleRequestVoteRequest - -',
  '2F': 'raft.ts renewLease extensions/check-quorum.ts extensions/transfer.ts abortTransfer -',
  '2G': 'configuration mayLead enterJoint hasCaughtUp leaveJoint -',
  '2H': 'startWrites commitIndexOfLeader settle - -',
  '2S': 'IsQuorum UpdateTerm AgreesAt Holders InstalledSnapshot ElectionSafety LogMatching',
  '3A': 'call perform timeout Replicated execute -',
  '3B': 'receive timeout apply apply start',
  '3C': 'apply restore apply call execute -',
  '3D': 'receive apply receive receiveRead apply -',
};

const { handouts } = await webHandouts();
const skeleton = Object.fromEntries(
  [...(await kitSkeleton())].map(([path, text]) => [path.replace('skeleton/', ''), `${text}`]),
);

it.each(allLabs)('each step of lab $id opens the code of its task', (lab) => {
  const files = filesWhere(
    skeleton,
    (path) => !path.startsWith('contract/') && isOfService(path) === isServiceLab(lab),
  );
  const opened = handouts[lab.id]?.steps.map(
    ({ html }) => namesInTask(html).find((name) => placeOf(name, files) !== null) ?? '-',
  );
  expect(opened?.join(' ')).toBe(OPENED[lab.id]);
});
