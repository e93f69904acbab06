/** `spec/weakenings.md` agrees with `weakenings.json`. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readWeakenings } from './models.ts';

it('the page about the weakenings has the row of each weakening', async () => {
  const page = readFileSync('spec/weakenings.md', 'utf8');
  const [section = ''] = /^## Weakenings of Raft\n.*?^## /ms.exec(page) ?? [];
  const rows = [...section.matchAll(/^\| (`.*) \|$/gm)].map(([, row = '']) =>
    row.split('|').map((cell) => cell.replaceAll('`', '').trim()),
  );
  const weakenings = await readWeakenings('spec');
  expect(rows).toEqual(
    weakenings.map(({ name, breaks, model, guide = '', violates, steps }) => [
      name,
      Object.keys(breaks).join(', '),
      model,
      guide,
      violates,
      String(steps),
    ]),
  );
  expect(section).toContain(`all ${weakenings.length} weakenings`);
});
