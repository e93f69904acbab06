/** `raft-lab spec tlc`: checks the specification with TLC, the official model checker. */
import { type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { UsageError } from '../command-line.ts';
import { otherModelOption, upTo } from '../common/options.ts';
import { obeying } from '../option-rules.ts';
import { folderOption } from './folder.ts';
import { refuseIdleOptions } from './idle-options.ts';

/** The default port of TLC's server. */
const PORT = 10_997;

/** The options that neither a recorded run nor TLC's distributed mode can use. */
const OF_MODELS = ['weakenings', 'coverage', 'simulate', 'behaviours'];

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
    .addOption(
      new Option('--trace <file>', 'check each step of a recorded run').conflicts([
        ...OF_MODELS,
        'model',
      ]),
    )
    .option(
      '--workers <count>',
      'threads; with more than one, a counterexample may not be the shortest',
      upTo(256),
      1,
    )
    .option('--coverage', 'count how often each action is taken')
    .addOption(folderOption())
    .option('--simulate', 'visit random states instead of all')
    .option(
      '--behaviours <count>',
      'number of random walks per model, rounded up to a multiple of --workers',
      upTo(1e9),
      500,
    )
    .optionsGroup('One model on several machines:')
    .addOption(
      new Option('--distributed', 'start a server, and print the command for the others').conflicts(
        [...OF_MODELS, 'trace'],
      ),
    )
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
    .hook(
      'preAction',
      obeying({ needs: { '--address': ['--distributed'], '--port': ['--distributed'] } }),
    )
    .action(async (names, { trace, ...options }, self) => {
      if (options.distributed && names.length !== 1) {
        throw new UsageError('--distributed needs the name of one model.');
      }
      const { checkTrace, checkWithTlc } = await import('./tlc/tlc-check.ts');
      if (trace !== undefined) {
        if (names.length > 0)
          throw new UsageError(`--trace checks no model. Leave out ${names.join(' ')}.`);
        process.exitCode = (await checkTrace(trace, options)) ? 0 : 1;
        return;
      }
      const { findByName } = await import('./model-names.ts');
      const models = await findByName(options.folder, names, options);
      refuseIdleOptions(self, models, options);
      if (options.distributed && models.some(({ job }) => job.isWide)) {
        throw new UsageError(`${names[0]} needs random walks. Leave out --distributed.`);
      }
      process.exitCode = (await checkWithTlc(models, names, options)) ? 0 : 1;
    });
}
