/** The report that the handout of lab 3A quotes is real. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { inKit } from '../places.ts';

const squeezed = (text: string): string => text.replace(/\s+/g, ' ').trim();

it(
  'a service that executes a repeated request gets the report of the handout',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-3a-handout-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    await raftLab('kit', 'solution', '3A', '--out', folder);
    const file = join(folder, 'service/sessions.ts');
    writeFileSync(file, readFileSync(file, 'utf8').replace('number === session.number', 'false'));
    const { text } = await raftLab('grade', folder, '--scenario', '3A.8');

    const handout = readFileSync(inKit('labs/3A/README.md'), 'utf8');
    const parts = /^```text\n(.*?)^```/ms.exec(handout)?.[1]?.split(/(?<=Look at) …$/m) ?? [];
    expect(parts).toHaveLength(2);
    for (const part of parts) expect(squeezed(text)).toContain(squeezed(part));
  },
  LONG_MS,
);
