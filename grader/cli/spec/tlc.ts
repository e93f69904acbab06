/** `raft-lab spec tlc`: checks the specification with TLC, the official model checker. */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { UsageError } from '../command-line.ts';
import { otherModelOption, upTo } from '../common/options.ts';
import { inKit } from '../places.ts';

/** The default port of TLC's server. */
const PORT = 10_997;

export function addTlc(program: CommandUnknownOpts): void {
  program
    .command('tlc')
    .description('Check models or a recorded run with TLC. Needs Java; finds or downloads TLC.')
    .argument(
      '[names...]',
      'models such as MCElection, weakenings (the specification with one deliberate mistake) such as ForgetsItsVote, or .tla files',
    )
    .option('--weakenings', 'check all weakenings: each must break a property')
    .addOption(otherModelOption())
    .option('--trace <file>', 'check each step of a recorded run')
    .option(
      '--workers <count>',
      'threads; with more than one, a counterexample may not be the shortest',
      upTo(256),
      1,
    )
    .option('--coverage', 'count how often each action is taken')
    .option('--folder <folder>', 'folder that contains the specification', inKit('spec'))
    .option('--simulate', 'visit random states instead of all')
    .option(
      '--behaviours <count>',
      'with --simulate: number of random behaviours per model',
      upTo(1e9),
      500,
    )
    .optionsGroup('One model on several machines:')
    .option('--distributed', 'start a server, and print the command for the others')
    .option('--address <host>', 'address of this machine', '127.0.0.1')
    .option('--port <port>', 'port of the server', upTo(65_535), PORT)
    .addHelpText(
      'after',
      `
Examples:
  npx raft-lab spec tlc MCElection
  npx raft-lab spec tlc ../My.tla
  npx raft-lab spec tlc --trace trace.jsonl
  npx raft-lab spec tlc MCReplication --distributed --address lab-1`,
    )
    .action(async (names, options) => {
      if (options.distributed) checkDistributed(names, options);
      const { checkTrace, checkWithTlc } = await import('./tlc-check.ts');
      const { trace } = options;
      const passed =
        trace === undefined ? await checkWithTlc(names, options) : await checkTrace(trace, options);
      process.exitCode = passed ? 0 : 1;
    });
}

/** Rejects the options that TLC's distributed mode would silently ignore. */
function checkDistributed(
  names: readonly string[],
  options: {
    readonly simulate?: true;
    readonly coverage?: true;
    readonly weakenings?: true;
    readonly trace?: string;
  },
): void {
  for (const name of ['simulate', 'coverage', 'weakenings', 'trace'] as const) {
    if (!options[name]) continue;
    throw new UsageError(`--distributed does not work with --${name}. Leave out one of them.`);
  }
  if (names.length !== 1) throw new UsageError('--distributed needs the name of one model.');
}
