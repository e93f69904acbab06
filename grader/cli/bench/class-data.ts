/** Makes up large classes from a few real Rafts and their real results. */
import { cp, link, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  ResultsDirectory,
  type StoredSubmission,
  submissionFolder,
} from '../../class/directory.ts';
import {
  type CodeFingerprint,
  fingerprintText,
  readFingerprints,
} from '../../class/similar/syntax-file.ts';
import type { LabGrade } from '../../run/points.ts';
import { Stream } from '../../sim/random.ts';
import { inKit } from '../places.ts';

/** Three Rafts that share no code, one of which lacks lab 2E, and the skeleton. */
const SAMPLES = {
  conversing: 'grader/mutants/conversing',
  least: 'grader/mutants/least',
  reference: 'reference',
  unbegun: 'skeleton',
} as const;

export async function writeSamples(folder: string): Promise<void> {
  for (const [name, path] of Object.entries(SAMPLES)) {
    await cp(inKit(path), join(folder, name), { recursive: true });
  }
}

function studentAt(at: number): { readonly name: string; readonly login: string } {
  return { name: `Given${at % 97} Family${at % 389}`, login: `student${at}` };
}

/** Writes a class list, and folders that are named by hand. Such names are the slowest to match to a list. */
export async function writeExport(folder: string, size: number): Promise<void> {
  const samples = join(folder, 'samples');
  await writeSamples(samples);
  const rows = ['name,login'];
  for (let at = 0; at < size; at += 1) {
    const { name, login } = studentAt(at);
    rows.push(`${name},${login}`);
    const sample = at % 2 === 0 ? 'least' : 'conversing';
    await writeCode(join(samples, sample), join(folder, 'submissions', `${name} ${login}`), at);
  }
  await writeFile(join(folder, 'class.csv'), rows.join('\n'));
}

/** Writes a `raft.ts` of the student's own, and links to the other files to save space. */
async function writeCode(from: string, to: string, at: number): Promise<void> {
  await mkdir(to, { recursive: true });
  for (const name of await readdir(from)) {
    if (name === 'raft.ts') {
      const hours = `// Hours: 2A ${3 + (at % 9)}\n`;
      await writeFile(join(to, name), `${await readFile(join(from, name))}${hours}`);
    } else if (name.endsWith('.ts')) await link(join(from, name), join(to, name));
  }
}

/** Every 25th student has copied from the one before. */
const COPIER = 25;

/** Writes a results folder in which each student has the labs of random samples, and other fingerprints. */
export async function writeResults(graded: string, folder: string, size: number): Promise<void> {
  const directory = await ResultsDirectory.open(graded);
  const samples = await directory.readAll();
  const begun = samples.filter(({ id }) => id !== 'unbegun');
  const random = new Stream('bench', 'class');
  await cp(join(graded, 'manifest.json'), join(folder, 'manifest.json'));
  let prints: readonly CodeFingerprint[] = [];
  for (let at = 0; at < size; at += 1) {
    const sample = random.pick(begun);
    const real = readFingerprints((await directory.readText(sample.id, 'syntax.txt')) ?? '');
    // Students share idioms: a few fingerprints are in most Rafts of a kind, and many are in some.
    prints =
      at % COPIER === COPIER - 1
        ? keptOrOwn(prints, () => 0.85, random)
        : keptOrOwn(real, (place) => (1 - place / real.length) ** 2, random);
    const { name, login } = studentAt(at);
    const own = submissionFolder(folder, login);
    await writeCode(join(submissionFolder(graded, sample.id), 'code'), join(own, 'code'), at);
    const labs = sample.results.labs.map((lab, place) =>
      varied(random.pick(samples).results.labs[place] ?? lab, random),
    );
    const earned = labs.reduce((sum, lab) => sum + lab.earned, 0);
    const results: StoredSubmission['results'] = {
      ...sample.results,
      submission: login,
      labs,
      earned,
    };
    const record = { hash: login, people: [{ name, login }], unreadable: null };
    await writeFile(join(own, 'result.json'), JSON.stringify(results, null, 2));
    await writeFile(join(own, 'submission.json'), JSON.stringify(record));
    await writeFile(join(own, 'syntax.txt'), prints.map(fingerprintText).join('\n'));
  }
}

/** Keeps each fingerprint with a probability, and otherwise replaces it with a new one. */
function keptOrOwn(
  prints: readonly CodeFingerprint[],
  probability: (place: number) => number,
  random: Stream,
): readonly CodeFingerprint[] {
  return prints.map((print, place) =>
    random.chance(probability(place))
      ? print
      : {
          ...print,
          hash: random
            .int(0, 2 ** 31)
            .toString(16)
            .padStart(8, '0'),
        },
  );
}

/** No two Rafts send the same number of messages, or fail with the same words. */
function varied(lab: LabGrade, random: Stream): LabGrade {
  const scenarios = lab.scenarios.map(({ failure, ...scenario }) => ({
    ...scenario,
    messages: scenario.messages + random.int(0, 1_000) / 10,
    failure:
      failure === null ? null : { ...failure, text: `${failure.text} ${random.int(0, 1e6)}` },
  }));
  return { ...lab, scenarios };
}
