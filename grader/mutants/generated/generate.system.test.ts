import { describe, expect, it } from 'vitest';
import { allLabs } from '../../../labs/optional.ts';
import { moduleOf, supports } from '../../run/lab.ts';
import { labsOf } from '../labs.ts';
import { hosts, mutantsOfHost, sampleOf } from './generate.ts';
import { mutationsOf } from './mutations.ts';
import { verdicts } from './verdicts.ts';

/** The texts of all mutants of a file. Each edit must find its text exactly once. */
async function mutated(text: string): Promise<readonly string[]> {
  return (await mutationsOf({ file: 'raft.ts', text })).map(({ edit }) => {
    expect(text.split(edit.find)).toHaveLength(2);
    return text.split(edit.find).join(edit.replace);
  });
}

describe('a mutation', () => {
  it('names its place, whatever the line ends and the letters before it', async () => {
    for (const end of ['\n', '\r\n']) {
      const text = `// §5.3 😀${end}export const é = a < b;${end}`;
      const all = await mutationsOf({ file: 'raft.ts', text });
      expect(
        all.map((one) => `${one.line}:${one.column}:${one.number} ${one.old}: ${one.new}`),
      ).toEqual([
        '2:18:1 a < b: true',
        '2:18:2 a < b: false',
        '2:18:3 a < b: a <= b',
        '2:18:4 a < b: a >= b',
      ]);
    }
  });

  it('changes only one of two equal texts', async () => {
    expect(await mutated('f(a + 1);\nf(a + 1);')).toEqual([
      'f(a - 1);\nf(a + 1);',
      'f(a + 1);\nf(a - 1);',
    ]);
  });

  it('keeps the structure of the expression around it', async () => {
    expect(await mutated('f(a && b && c);')).toContain('f((a || b) && c);');
    expect(await mutated('f(!(a || b) && c);')).toContain('f((a || b) && c);');
  });

  it('leaves out assertions, and code that only they use', async () => {
    const text = `
      function assert(condition: boolean) { if (!condition) throw new Error('broken'); }
      function isSmall(n: number) { return n < 3; }
      const last = a + 1;
      const next = a + 2;
      assert(isSmall(last) && next > 0, 'a rule');
      send(next);`;
    const all = await mutationsOf({ file: 'raft.ts', text });
    expect(all.map(({ old }) => old)).toEqual(['a + 2']);
  });
});

describe('a sample', () => {
  const all = Array.from({ length: 100 }, (_, at) => ({ key: `line ${at}` }));
  const ten = sampleOf(all, { count: 10, seed: 1 });

  it('depends on its seed, and is part of every larger one', () => {
    expect(ten).toHaveLength(10);
    expect(sampleOf(all, { count: 10, seed: 2 })).not.toEqual(ten);
    expect(sampleOf(all, { count: 11, seed: 1 })).toEqual(expect.arrayContaining([...ten]));
    expect(sampleOf(all, { count: 101, seed: 1 })).toEqual(all);
  });

  it('stays the same if other mutants go away', () => {
    const fewer = all.filter((one, at) => at % 2 === 0 || ten.includes(one));
    expect(sampleOf(fewer, { count: 10, seed: 1 })).toEqual(ten);
  });
});

describe('the hosts', async () => {
  const byHost = await Promise.all(hosts.map(mutantsOfHost));
  const mutants = byHost.flat();

  it('cover every lab that has code, each with the reference and with another host', () => {
    for (const lab of allLabs.filter((one) => moduleOf(one) === null && supports(one, 'mutants'))) {
      const own = hosts.filter((host) => labsOf(host).includes(lab));
      expect(new Set(own.map(({ id }) => id === 'reference')), lab.id).toEqual(
        new Set([true, false]),
      );
    }
  });

  it('have hundreds of mutants, each with its own id, key and name', () => {
    for (const own of byHost) {
      expect(own.length).toBeGreaterThan(200);
      expect(own.filter(({ field }) => field).length).toBeGreaterThan(50);
    }
    for (const part of ['id', 'key', 'name'] as const) {
      expect(new Set(mutants.map((one) => one[part])).size).toBe(mutants.length);
    }
    expect(mutants.filter(({ id }) => !/^[a-z/-]+\.ts(:\d+){2}:f?\d+$/.test(id))).toEqual([]);
    expect(mutants.filter(({ edit }) => edit.file === 'assert.ts')).toEqual([]);
  });

  it('still have the mutant of each verdict, and no mutant has two', () => {
    const names = new Set(mutants.map(({ name }) => name));
    expect(verdicts.flatMap((one) => one.mutants).filter((name) => !names.delete(name))).toEqual(
      [],
    );
    expect(
      verdicts.filter(({ verdict }) => !/^(equivalent|harmless|harmful)$/.test(verdict)),
    ).toEqual([]);
  });
});
