/** `raft-lab replay`: gives the inputs of a recorded run to a Raft or a service, and compares what it does. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { visible } from '../base/text/visible.ts';
import { serviceLabs } from '../run/lab.ts';
import { RAFT_PLACE } from './common/options.ts';
import { print } from './common/terminal.ts';
import { usualRaft } from './places.ts';

export function addReplay(program: CommandUnknownOpts): void {
  program
    .command('replay')
    .description('Repeat a recorded run, and show what differs.')
    .argument('<trace>', 'file from npx raft-lab grade --trace')
    .argument('[folder]', `${RAFT_PLACE}; in lab 3, folder with kv.ts or kv/kv.go`, usualRaft())
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab grade skeleton --scenario 2A.3 --seed 5 --seeds 1 --trace trace.jsonl
  npx raft-lab replay trace.jsonl skeleton

Exit code: 0 if every step is the same, 1 if one differs.`,
    )
    .action(async (trace, folder) => {
      process.exitCode = await replayOn(trace, folder);
    });
}

/** Gives the inputs of a trace file to the code in a folder, and prints what differs. Returns the exit code. */
export async function replayOn(file: string, folder: string): Promise<0 | 1> {
  const { prepareWork } = await import('./common/begin-labs.ts');
  const { inReader, readTraceText } = await import('./common/trace-file.ts');
  const { VALIDATE_TRACE } = await import('../grade/trace-file.ts');
  const { buildPrograms } = await import('../grade/build.ts');
  const { openAnnounced } = await import('./common/building.ts');
  const { isServiceTrace } = await import('../service/trace/lines.ts');
  const { allLabs } = await import('../../labs/optional.ts');
  const text = await readTraceText(file);
  // No scenario is played. The labs only tell the session what to load: the service, or the Raft if there are none.
  const labs = isServiceTrace(text) ? serviceLabs(allLabs) : [];
  await prepareWork(folder, labs);
  // This throws if the file is not a valid trace.
  await inReader(file, VALIDATE_TRACE, { text });
  const session = await openAnnounced({
    folder,
    programs: await buildPrograms(),
    labs,
    seedChoice: { firstSeed: 1 },
    sandbox: 'process',
    jobs: 1,
  });
  try {
    const { isSame, lines, result } = await session.replay(text);
    const report = lines.length > 0 ? lines : [`${folder} cannot be replayed. ${result.text}`];
    print(report.map(visible));
    return isSame ? 0 : 1;
  } finally {
    await session.close();
  }
}
