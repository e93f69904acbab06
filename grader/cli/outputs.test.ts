import { expect, it } from 'vitest';
import { commandsOf } from './command-line.ts';
import { OUTPUTS } from './outputs.test-helper.ts';
import { raftLab } from './raft-lab.ts';

/** The options whose value is no path. */
const NO_PATHS = `--address --attempt --audience --bases --behaviours --columns --date-order --depth --due --encoding --failures
  --downloaded --for --forget --into --jobs --lab --language --minutes --model --mutant --only --out-of --past --points --port --reads --repaired --reverted --replace --safety-cap --salt
  --sample --sample-seed --sandbox --scenario --seconds --seed --seeds --servers --shard --stage --states --step --student
  --test --to --traces --url --variant --with --workers`;

/** The options and arguments that name nothing but inputs, in any command. */
const INPUTS = `--base --beside --corrections --course --earlier --export --file --folder --late --raft --roster --subjects
  --submitted --worksheet after before lab name names options results run submissions trace word`;

/** The names that stand for an input in these commands, and for an output in others. */
const INPUTS_HERE = [
  'spec tlc --trace',
  ...['grade', 'pack', 'search', 'play', 'cluster', 'torture', 'replay', 'spec conformance'].map(
    (command) => `${command} folder`,
  ),
];

it('each option that names an output is in OUTPUTS, which outputs.system.test.ts tries', () => {
  const harmless = new Set(`${NO_PATHS} ${INPUTS}`.split(/\s+/));
  const named = [...commandsOf(raftLab())].flatMap(([name, { options, registeredArguments }]) =>
    [
      ...options
        .filter(({ required, optional }) => required || optional)
        .map(({ long = '' }) => long),
      ...registeredArguments.map((argument) => argument.name()),
    ]
      .filter((word) => !harmless.has(word))
      .map((word) => `${name.replace('npx raft-lab ', '')} ${word}`),
  );
  expect(named.sort()).toEqual([...Object.keys(OUTPUTS), ...INPUTS_HERE].sort());
});
