/** Tests an installation: compiles a small Raft and plays it, as a grading does. */
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InstallationError, REINSTALL } from '../run/installation-error.ts';
import type { Lab } from '../run/lab.ts';
import type { Programs } from './build.ts';
import { temporaryFolder } from './process/cleanup.ts';
import type { SandboxLevel } from './sandbox/level.ts';
import { Session } from './session.ts';

/** Every server declares itself leader. So this Raft gives nothing away, and the grader must find a broken rule. */
const USURPER = `
import { notWrittenYet } from './contract/index.ts';

const leader = {
  currentTerm: 1, votedFor: null, log: [], snapshot: null, role: 'leader',
  commitIndex: 0, lastApplied: 0, votesGranted: [], nextIndex: {}, matchIndex: {},
};
const unused = \`electionTimeout heartbeatTimeout clientRequest takeSnapshot changeServers
  handleRequestVoteRequest handleRequestVoteResponse handleAppendEntriesRequest handleAppendEntriesResponse
  handleInstallSnapshotRequest handleInstallSnapshotResponse\`.split(/\\s+/);

export const raft = {
  ...Object.fromEntries(unused.map((name) => [name, () => notWrittenYet(name, '2A')])),
  restart: (_disk: unknown, { id }: { id: string }) => ({ state: { ...leader, leaderId: id }, effects: [] }),
};
`;

/**
 * Plays the small Raft in the first scenario of the first lab.
 *
 * @throws {@link InstallationError} if a part of the grader cannot start, or if the verdict is not the known one.
 */
export async function playTrial(
  labs: readonly Lab[],
  options: { readonly programs: Programs; readonly sandbox: SandboxLevel },
): Promise<void> {
  const folder = temporaryFolder();
  await writeFile(join(folder, 'raft.ts'), USURPER);
  const session = await Session.open({
    ...options,
    folder,
    labs: labs.slice(0, 1).map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(0, 1) })),
    seedChoice: { firstSeed: 1, seeds: 1 },
    jobs: 1,
  });
  try {
    const { verdict, failure } = (await session.grade()).labs[0]?.scenarios[0] ?? {};
    if (verdict === 'wrong') return;
    const [text] = (failure?.text ?? '').split('\n');
    throw new InstallationError(
      `a test Raft gets the verdict "${verdict}" instead of "wrong" (${text}). ${REINSTALL}`,
    );
  } finally {
    await session.close();
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
