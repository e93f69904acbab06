import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../sandbox/root.ts';
import { configNotes, keptConfig, VITEST_FILE } from './vitest-config.ts';

const released: Record<string, string> = JSON.parse(
  readFileSync(join(ROOT, 'grader/testing/releases/vitest-configs.json'), 'utf8'),
);

function folderWith(config?: string): string {
  const out = mkdtempSync(join(tmpdir(), 'raft-config-'));
  if (config !== undefined) writeFileSync(join(out, VITEST_FILE), config);
  return out;
}

it.each(Object.entries(released))('the file of %s is replaced unless it is edited', (_, text) => {
  for (const out of [text, text.replaceAll('\n', '\r\n'), undefined].map(folderWith)) {
    expect([keptConfig(out), configNotes(out)]).toEqual([undefined, []]);
  }
  const edited = text.replace('test: {', 'test: { bail: 1,');
  const out = folderWith(edited);
  expect(keptConfig(out)).toBe(edited);
  expect(configNotes(out).join('\n')).toContain('plugins: [raftLab()]');
});

it('an edited file with the plugin is kept without a note', () => {
  const text = "import { raftLab } from './grader/engine/vitest-plugin.mjs';\n// Mine.";
  const out = folderWith(text);
  expect([keptConfig(out), configNotes(out)]).toEqual([text, []]);
});
