import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { describe, expect, it, vi } from 'vitest';
import { printed } from '../testing/run.test-helper.ts';
import { commandsOf, run, UsageError } from './command-line.ts';
import { raftLab } from './raft-lab.ts';

/** The options that select another job of their command, each with all options that take effect in that job. */
const JOBS: Record<string, string> = {
  'grade --to':
    '--lab --scenario --course --seed --seeds --salt --beside --jobs --sandbox --failures --trace --json --audience',
  'lab --coverage': '--test --past --folder --course --file --subjects',
  'lab --questions': '--folder --course --file --subjects',
  'lab --ui': '--test --folder --course --file --subjects',
  'search --exhaustive': '--lab --seconds --harm --past --out',
  'play --stories': '--port --no-open',
  'class grade --check':
    '--roster --columns --encoding --attempt --course --lab --scenario --jobs --sandbox',
  'mutants --variants':
    '--services --lab --scenario --bases --seeds --jobs --explained --search-alone',
  'mutants --search-alone': '--mutant --variants --variant --lab --jobs',
  'mutants --generated': '--mutant --lab --jobs --sample --sample-seed',
  'exam --sample': '',
  'spec --as-scenario': '--weakenings --states --folder --out',
  'spec --simulate': '--weakenings --model --coverage --dot --folder --seed --behaviours --depth',
  'spec prove --smt': '--folder --extensions',
  'spec tlc --trace': '--workers --folder',
  'spec tlc --simulate': '--weakenings --model --workers --coverage --folder --behaviours',
  'spec tlc --distributed': '--model --workers --folder --address --port',
  'spec mistakes --list': '--sample --all --folder',
  'spec mistakes --out': '--folder',
};

/** The other options without a value. Each adds to the job, or narrows it. */
const ADDITIONS = `--watch --open --no-open --update --harm --resume --whole-class --leaderboard --serve --services
  --explained --version --weakenings --coverage --extensions --all --write`;

/** The options that take effect only beside another one. */
const NEEDS: Record<string, string> = {
  'grade --audience': '--to',
  'grade --to': '--json',
  'class grade --columns': '--roster',
  'class grade --encoding': '--roster',
  'class regrade --columns': '--roster',
  'class regrade --encoding': '--roster',
  'spec --out': '--as-scenario',
  'spec tlc --address': '--distributed',
  'spec tlc --port': '--distributed',
};

const VALUES: Record<string, string> = {
  '--base': 'reference',
  '--shard': '1/2',
  '--url': 'https://example.edu/',
};

const commands = new Map(
  [...commandsOf(raftLab())].map(([name, one]) => [name.replace(/^npx raft-lab ?/, ''), one]),
);
const options = [...commands].flatMap(([name, command]) =>
  command.options.map((option) => ({ name, option, key: `${name} ${option.long}`.trim() })),
);

function wordsOf({ long = '', required, argChoices }: Option): string[] {
  return required ? [long, VALUES[long] ?? argChoices?.[0] ?? '2'] : [long];
}

/** Returns a command line with these options, and with all that the command and the options need. */
function lineOf(name: string, flags: readonly string[]): string[] {
  const command = commands.get(name) as CommandUnknownOpts;
  const all = new Set(flags);
  for (const flag of all) all.add(NEEDS[`${name} ${flag}`] ?? flag);
  const chosen = command.options.filter(({ long = '', mandatory }) => mandatory || all.has(long));
  const operands = command.registeredArguments.filter(({ required }) => required).map(() => 'x');
  return [...name.split(' '), ...operands, ...chosen.flatMap(wordsOf)];
}

/** Reads a command line without doing its work. Returns the options that the action would get, or the refusal. */
async function read(line: readonly string[]): Promise<Record<string, unknown> | string> {
  const program = raftLab();
  let accepted: Record<string, unknown> | undefined;
  for (const command of commandsOf(program).values()) {
    command.hook('preAction', (declaring, running) => {
      if (declaring !== running) return;
      accepted = running.opts();
      throw new UsageError('stopped');
    });
  }
  const { code, text } = await printed(async () => {
    await run(program, line);
    return Number(process.exitCode);
  });
  expect(code).toBe(2);
  return accepted ?? text;
}

describe('each option takes effect, or is refused:', () => {
  it('a new option without a value is listed as a job or as an addition', () => {
    const additions = ADDITIONS.split(/\s+/);
    const unlisted = options
      .filter(({ option }) => !option.required && !additions.includes(option.long ?? ''))
      .filter(({ key }) => !(key in JOBS));
    expect(unlisted.map(({ key }) => key)).toEqual([]);
  });

  it.each(Object.entries(JOBS))('%s takes only its own options', async (key, expected) => {
    const { name, option: job } = options.find((one) => one.key === key) ?? expect.fail();
    const accepted: string[] = [];
    for (const { option } of options.filter((one) => one.name === name && one.option !== job)) {
      const result = await read(lineOf(name, [job.long ?? '', option.long ?? '']));
      if (typeof result !== 'string') accepted.push(option.long ?? '');
    }
    expect(accepted.sort()).toEqual(expected.split(/\s+/).filter(Boolean).sort());
  });

  it('an option works alone, unless it needs another one', async () => {
    const refusals: Record<string, string> = {};
    for (const { name, option, key } of options.filter((one) => one.name !== '')) {
      const line = [...lineOf(name, []), ...wordsOf(option)];
      const result = await read(line);
      if (typeof result === 'string') refusals[key] = / needs ([\w-]+)/.exec(result)?.[1] ?? result;
    }
    expect(refusals).toEqual(NEEDS);
  });

  it('an option before a subcommand counts as if it came after it, or is refused', async () => {
    const below = [...commands.keys()].filter((name) => name.includes(' '));
    const tried: string[] = [];
    for (const name of below) {
      const [parent = '', ...rest] = lineOf(name, []);
      for (const { option } of options.filter((one) => one.name === parent)) {
        const before = await read([parent, ...wordsOf(option), ...rest]);
        const after = await read([parent, ...rest, ...wordsOf(option)]);
        expect(before).toEqual(
          typeof after === 'string' ? expect.stringContaining(option.long ?? '') : after,
        );
        tried.push(`${name} ${option.long}`);
      }
    }
    expect(tried).toContain('spec tlc --folder');
  });

  it('an option takes no second value, unless it collects them', async () => {
    const twice = (...words: string[]) => read(['grade', 'x', ...words]);
    expect(await twice('--course', 'a', '--course', 'b')).toContain('--course is given twice');
    expect(await twice('--seeds', '2', '--seeds', '2')).toMatchObject({ seeds: 2 });
    expect(await twice('--lab', '2A', '--lab', '2B')).toMatchObject({ lab: ['2A', '2B'] });
  });

  it('a trace takes no option that selects runs', async () => {
    const { code, text } = await printed(async () => {
      await run(raftLab(), ['explain', 'trace.jsonl', '--seed', '2']);
      return Number(process.exitCode);
    });
    expect([code, text]).toEqual([2, expect.stringContaining('--seed has no effect on a trace')]);
  });

  it('a salt in the environment is no reason for a refusal', async () => {
    vi.stubEnv('RAFT_LAB_SALT', 'secret');
    expect(await read(['class', 'grade', 'x', '--check'])).toMatchObject({ salt: 'secret' });
  });
});
