import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ROOM, ROOM_CONFIG, ROOM_MODEL } from '../../formal/tla/mistakes/room.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';

const newFolder = (): string => mkdtempSync(join(tmpdir(), 'raft-mistakes-'));
const mistakes = (...args: readonly string[]) => raftLab('spec', 'mistakes', ...args);

function roomWith(survivors: unknown): string {
  const folder = newFolder();
  const files = {
    // The comment makes the verdicts of earlier test runs unusable.
    'Raft.tla': ROOM.replace('EXTENDS', `\\* ${folder}\nEXTENDS`),
    'MCRoom.tla': ROOM_MODEL,
    'MCRoom.cfg': ROOM_CONFIG,
    'survivors.json': typeof survivors === 'string' ? survivors : JSON.stringify(survivors),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const listed = (wrong: string) => ({
  definition: 'HasRoom',
  right: 'HasRoom(n) == n < 2',
  wrong: `HasRoom(n) == ${wrong}`,
  reason: 'Fewer people enter.',
});

describe('spec mistakes', () => {
  it('fails for each kind of fault in the list of survivors', async () => {
    const folder = roomWith([listed('n < 1'), listed('n < 3'), listed('n < 9')]);
    const { code, text } = await mistakes('HasRoom', 'Unused.2', '--folder', folder, '--jobs', '1');
    expect(text).toContain('HasRoom.4, line 5: is safe. Fewer people enter.');
    expect(text).toMatch(/has no reason[^\n]*\nUnused\.2, line 7\n/);
    expect(text).toMatch(
      /calls these mistakes safe[^\n]*\nHasRoom\.3, line 5: is caught by MCRoom\. Fits does not hold/,
    );
    expect(text).toMatch(/no longer exist[^\n]*\nHasRoom\n.*\n {2}\+ HasRoom\(n\) == n < 9/);
    expect(text).toContain('Mistakes caught: 3 of 5.');
    expect(code).toBe(1);
  });

  it('makes mistakes in the module that is named first, and none in its properties', async () => {
    const listing = await mistakes('Service', '--all', '--list');
    expect(listing.text).toContain('IsDuplicate.2, line');
    expect(listing.text).not.toMatch(/^(StateAt|AtMostOnce)\./m);
    const { code, text } = await mistakes(
      'RaftDisk',
      'MustWait',
      '--model',
      'MCDisk',
      '--jobs',
      '1',
    );
    expect(text).toMatch(/MustWait\.1, .* is caught by MCDisk\. TermsAreStored does not hold/);
    expect(code).toBe(0);
  });

  it('writes a copy of the specification with one mistake', async () => {
    const out = join(newFolder(), 'wrong');
    const { code } = await mistakes('HasRoom.3', '--folder', roomWith([]), '--out', out);
    expect(readFileSync(join(out, 'Raft.tla'), 'utf8')).toContain('HasRoom(n) == n < 3\n');
    expect(readFileSync(join(out, 'MCRoom.cfg'), 'utf8')).toBe(ROOM_CONFIG);
    expect(code).toBe(0);
  });

  // The path to the second one begins with two dots, like a path that leaves the folder.
  it.each(['wrong', '..wrong'])('refuses to write the copy into the subfolder %s', async (name) => {
    const folder = roomWith([]);
    const out = join(folder, name);
    const { code, text } = await mistakes('HasRoom.3', '--folder', folder, '--out', out);
    expect(text).toContain('Name a folder outside it.');
    expect(code).toBe(2);
  });

  it.each([
    [['NoSuch'], [], 'There is no mistake NoSuch.'],
    [['--model', 'MCNone'], [], 'The default check has no model MCNone. Models: MCRoom.'],
    [['HasRoom', '--out', 'x'], [], '--out needs the name of one mistake, such as HasRoom.1.'],
    [[], '[{]', 'survivors.json: line 1, column 3'],
    [[], {}, 'survivors.json: it must be a list'],
    [[], [{ ...listed('n < 1'), reason: ' ' }], 'entry 1 needs a text as "reason"'],
    [[], [listed('n < 1'), listed('n  <  1')], 'entry 2 repeats an earlier one'],
  ])('refuses %j with the survivors %j', async (args, survivors, message) => {
    const { code, text } = await mistakes(...args, '--folder', roomWith(survivors));
    expect(text).toContain(message);
    expect(code).toBe(2);
  });
});
