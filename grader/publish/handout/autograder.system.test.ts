import { chmodSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { execa } from 'execa';
import { unzipSync } from 'fflate';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { labs } from '../../../labs/index.ts';
import { scoreRulesOf } from '../../class/autograder/score-rules.ts';
import { SPEC_FILE, specSource } from '../../formal/conformance/spec-source.ts';
import { parseCourse } from '../../grade/course/read.ts';
import { interrupted } from '../../grade/formats/samples.test-helper.ts';
import { resultsText } from '../../run/report/results.ts';
import { ROOT } from '../../sandbox/root.ts';
import {
  graded,
  handIn,
  OPTIONS,
  PATH,
  results,
  root,
  runAutograder,
  set,
  source,
  submission,
  tools,
  unpackAutograder,
} from './autograder.test-helper.ts';
import { autograderZip } from './autograder.ts';
import { leaksIn } from './leaks.ts';

unpackAutograder();

function tool(name: string, script: string): void {
  writeFileSync(join(tools, name), `#!/bin/sh\n${script}\n`);
  chmodSync(join(tools, name), 0o755);
}

/** Stands in for the grader, while Node.js still runs all other programs. */
function grader(script: string): void {
  tool(
    'node',
    `case "$1" in *raft-lab.mjs) ${script} ;; *) exec '${process.execPath}' "$@" ;; esac`,
  );
}

/** `run_autograder` recognizes unfinished results by this field. In a student's text, the quotes are escaped. */
const UNFINISHED = '"interrupted": true';

/** Without results, Gradescope reports that the autograder failed. Returns what the instructor sees. */
async function notGraded(env: Readonly<Record<string, string>> = {}): Promise<string> {
  const { exitCode, stdout, stderr } = await runAutograder(env);
  expect(stdout).toContain('This submission has no grade');
  expect(existsSync(results)).toBe(false);
  expect(exitCode).toBe(2);
  return stderr;
}

describe('the archive', () => {
  it('has no part of the reference', async () => {
    expect(await leaksIn(source, ROOT)).toEqual([]);
  });

  it('has the specification, as the kit reads it', async () => {
    const packed = readFileSync(join(source, 'grader/engine', SPEC_FILE));
    expect(JSON.parse(gunzipSync(packed).toString())).toEqual(await specSource());
  });

  it('is no action for GitHub, because it has the salt', () => {
    expect(existsSync(join(source, 'grader/action'))).toBe(false);
  });

  it('downloads one package', () => {
    const { dependencies } = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8'));
    const own = 'file:grader/engine/raft-lab.tgz';
    expect(dependencies).toEqual({ esbuild: expect.any(String), 'raft-lab': own });
  });

  it('has workers that need no other file, because the sandbox hides all others', () => {
    const engine = (name: string) => readFileSync(join(source, 'grader/engine', name));
    expect(`${engine('commands.mjs')}`).toContain('"esbuild"');
    const worker = gunzipSync(engine('grader-cli-entries-worker.mjs.gz'));
    expect(`${worker}`).not.toContain('"esbuild"');
  });

  it('passes its arguments through the shell unchanged', async () => {
    const files = unzipSync(await autograderZip({ ...OPTIONS, seeds: 3, minutes: 20 }));
    writeFileSync(join(source, 'settings.sh'), files['settings.sh'] ?? '');
    const script = `. ./settings.sh && printf '%s\\n' "\${GRADE_OPTIONS[@]}" "$SECONDS_MAX"`;
    const { stdout } = await execa('bash', ['-c', script], { cwd: source });
    expect(stdout.split('\n')).toEqual(['--lab', '2A', '--salt', `it's`, '--seeds', '3', '1170']);
  });
});

describe('run_autograder', () => {
  it.each(['labs of ada\nand bob/skeleton', '.'])('grades a Raft in %o', async (folder) => {
    handIn(folder);
    const { score, tests } = await graded();
    expect(score).toBe(7);
    expect(tests?.map(({ number, status }) => `${number} ${status}`)).toEqual([
      '2A.1 passed',
      '2A.11 passed',
    ]);
  });

  it('finds the Raft beside the untouched skeleton, as class grade does', async () => {
    handIn('solution', (election) => election.replace("'./term.ts'", "'./Term.ts'"));
    cpSync(join(ROOT, 'skeleton'), join(submission, 'skeleton'), { recursive: true });
    expect((await graded()).score).toBe(7);
  });

  it('takes points from a wrong Raft', async () => {
    handIn('.', (election) => election.replace(/const voteFree = .*;/, 'const voteFree = true;'));
    const { score, tests } = await graded();
    expect(score).toBeLessThan(9);
    expect(tests?.map(({ status }) => status)).toContain('failed');
  });

  it('reports code that cannot be parsed', async () => {
    handIn('.', (election) => `${election}\nexport const = 1;`);
    const { score, tests } = await graded();
    expect(score).toBe(0);
    expect(JSON.stringify(tests)).toContain('election.ts:');
  });

  it.each([
    ['essay.md', 'no raft.ts found. Found instead: essay.md.'],
    ['raft.wasm', 'raft.wasm is a ready module'],
  ])('gives %s no points, and says why', async (name, reason) => {
    writeFileSync(join(submission, name), 'Raft, I think, ...');
    expect(await graded()).toMatchObject({ score: 0, output: expect.stringContaining(reason) });
  });

  it('keeps the points earned so far when the time is up', async () => {
    handIn('.');
    set('--lab 2A 2B 2C 2D 2E', 60);
    // No clock says when: the time is up as soon as something was earned.
    const earned = `grep -q '"passed"' ${results}`;
    tool(
      'timeout',
      `shift; "$@" & until ${earned}; do sleep 0.1; done; kill $!; wait $!; exit 124`,
    );
    const { score, tests } = await graded();
    rmSync(join(tools, 'timeout'));
    expect(score).toBeGreaterThan(0);
    expect(tests?.[0]?.status).toBe('passed');
    expect(JSON.stringify(tests?.at(-1))).toContain('the grading was stopped before this scenario');
    expect(readFileSync(results, 'utf8')).toContain(UNFINISHED);
  });

  it('gives no score if its settings are wrong', async () => {
    handIn('.');
    set('--lab 3X', 60);
    expect(await notGraded()).toContain('3X');
  });

  it.each([
    ['has an installation error', '{"score": 0}', 'exit 2'],
    ['is killed halfway', UNFINISHED, 'kill -KILL $$'],
    ['crashes halfway', UNFINISHED, 'exit 1'],
  ])('gives no score if the grader %s', async (_, written, end) => {
    grader(`echo '${written}' > ${results}; echo 'the reason' >&2; ${end}`);
    expect(await notGraded()).toContain('the reason');
  });

  describe('in a container of 768 MB', () => {
    const preload = join(root, 'small.cjs');
    const env = { NODE_OPTIONS: `--require ${preload}` };
    beforeAll(() => writeFileSync(preload, 'process.constrainedMemory = () => 768 * 2 ** 20;'));

    it('gives no score when the time is up', async () => {
      grader(`echo '${UNFINISHED}' > ${results}; exit 124`);
      await notGraded(env);
    });

    it('keeps a complete score, and tells the staff', async () => {
      grader(`echo '{"score": 7}' > ${results}; exit 124`);
      const stdout = expect.stringContaining('This container is too small: it has 768 MB');
      expect(await runAutograder(env)).toMatchObject({ exitCode: 0, stdout });
    });
  });

  it('keeps the score if the grader is killed during a report', async () => {
    grader(`echo '{"score": 7}' > ${results}; kill -KILL $$`);
    expect(await graded()).toMatchObject({ score: 7 });
  });

  it('scales the score and deducts for late days, or gives none above the maximum', async () => {
    const [file, metadata] = [join(source, 'score.json'), join(root, 'submission_metadata.json')];
    const usual = readFileSync(file);
    onTestFinished(() => {
      writeFileSync(file, usual);
      rmSync(metadata);
    });
    const text =
      'version: 4\nlabs: { 2A: { due: 2026-11-30T23:59:00Z } }\nlate: { percentPerDay: 10 }';
    writeFileSync(file, JSON.stringify(scoreRulesOf(parseCourse(text, '', labs), ['2A'], 20)));
    const withPoints = (total_points: string): void => {
      const assignment = { due_date: '2026-11-30T15:59:00.000000-08:00', total_points };
      writeFileSync(
        metadata,
        JSON.stringify({ created_at: '2026-12-02T00:30:00.365935-08:00', assignment }),
      );
    };
    handIn('.');
    withPoints('19.0');
    expect(await notGraded()).toContain('the assignment has only 19');
    withPoints('30.0');
    // The two scenarios have 7 points, of which the penalty leaves 5.6.
    expect(await graded()).toMatchObject({
      score: 16,
      output: expect.stringContaining('2 days late'),
    });
  });

  it('shows hidden tests after the due date, and the sums at once', async () => {
    handIn('.');
    set('--scenario 2A.1 2A.11 --salt word', 60);
    const { output, tests } = await graded();
    expect(output).toContain('Lab 2A Leader election: 7 of 7 points');
    expect(tests?.map(({ visibility }) => visibility)).toEqual([
      'after_due_date',
      'after_due_date',
    ]);
  });
});

interface Action {
  readonly inputs: Readonly<Record<string, unknown>>;
  readonly outputs: Readonly<Record<string, { readonly value: string }>>;
  readonly runs: {
    readonly using: string;
    readonly steps: readonly {
      readonly id?: string;
      readonly run?: string;
      readonly uses?: string;
    }[];
  };
}

describe('the action for GitHub', () => {
  const text = readFileSync(join(ROOT, 'grader/publish/handout/action/action.yml'), 'utf8');
  const action: Action = parse(text);
  const script = action.runs.steps.find(({ id }) => id === 'grade')?.run ?? '';

  it('is a composite action whose inputs, steps and outputs have matching names', () => {
    expect(action.runs.using).toBe('composite');
    const named = [...text.matchAll(/\$\{\{ inputs\.(\w+) \}\}/g)].map(([, name]) => name);
    expect([...new Set(named)].sort()).toEqual(Object.keys(action.inputs).sort());
    for (const [name, { value }] of Object.entries(action.outputs)) {
      expect(value).toBe(`\${{ steps.grade.outputs.${name} }}`);
      expect(script).toContain(`echo "${name}=`);
    }
    for (const { run, uses } of action.runs.steps) expect(run ?? uses).toMatch(/\S/);
  });

  /** Runs its script as GitHub does. */
  async function step(
    folder: string,
    salt = 'a word',
  ): Promise<{ code: number; output: string; summary: string; stdout: string }> {
    const output = join(root, 'output');
    const summary = join(root, 'summary');
    for (const file of [output, summary]) writeFileSync(file, '');
    const { exitCode = -1, stdout } = await execa(
      'bash',
      ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script],
      {
        cwd: source,
        reject: false,
        env: {
          FOLDER: folder,
          LABS: '2A',
          SALT: salt,
          RUNNER_TEMP: root,
          GITHUB_OUTPUT: output,
          GITHUB_STEP_SUMMARY: summary,
          PATH,
        },
      },
    );
    return {
      code: exitCode,
      output: readFileSync(output, 'utf8'),
      summary: readFileSync(summary, 'utf8'),
      stdout,
    };
  }

  it('writes a result for the reporter and a summary for people', async () => {
    const { code, output, summary } = await step(join(ROOT, 'skeleton'));
    expect(code).toBe(0);
    const [, result = ''] = /^result=(.+)$/m.exec(output) ?? [];
    const document: unknown = JSON.parse(Buffer.from(result, 'base64').toString('utf8'));
    expect(document).toMatchObject({ version: 1, status: 'fail', max_score: 100 });
    expect(output).toMatch(/^points=0$/m);
    // The word chose the seeds, so the student sees sums.
    expect(summary).toContain('2A all-tests');
  });

  it('does not obey commands for the runner that a submission prints', async () => {
    grader('echo "::set-output name=points::500"; exit 1');
    const { stdout } = await step(join(ROOT, 'skeleton'), '');
    expect(stdout).toMatch(/^::stop-commands::(\S{36})\n::set-output .*\n::\1::/);
  });

  it('keeps hidden seeds out of the log', async () => {
    grader('echo "2A.3 fails with seed 4711"; exit 1');
    const { stdout } = await step(join(ROOT, 'skeleton'));
    expect(stdout).not.toContain('seed 4711');
  });

  it('gives no points if the grader crashes halfway', async () => {
    const unfinished = join(root, 'unfinished.json');
    writeFileSync(unfinished, resultsText(interrupted()));
    grader(`[ $2 = grade ] || exit 0; cp '${unfinished}' "$5"; exit 1`);
    expect(await step(join(ROOT, 'skeleton'))).toMatchObject({ code: 2, output: '' });
  });

  it('keeps the points if the grader is killed during a report', async () => {
    grader(`[ $2 = grade ] || { echo 7; exit 0; }; echo '{"earned": 7}' > "$5"; kill -KILL $$`);
    expect(await step(join(ROOT, 'skeleton'))).toMatchObject({
      code: 0,
      output: expect.stringContaining('points=7'),
    });
  });

  it('fails if there is nothing to grade', async () => {
    const { code, output } = await step(join(root, 'nothing'));
    expect(code).toBe(2);
    expect(output).toBe('');
    expect(existsSync(join(root, 'nothing'))).toBe(false);
  });

  it('fails if the result cannot be written', async () => {
    grader('case "$*" in *github-classroom*) exit 1 ;; esac');
    const { code, output } = await step(join(ROOT, 'skeleton'));
    expect(code).toBe(1);
    expect(output).toBe('');
  });
});
