import { expect, it } from 'vitest';
import type { SheetPart } from '../../grade/questions/sheet.ts';
import { renderSheets } from './sheet-pages.tsx';

const ODD = '`<script>`"<img src=x>\u202E';

function studentSheet(fileName: string, parts: readonly SheetPart[], shortfall: string | null) {
  const questions = [{ kind: 'why', lab: '2A', topic: ODD, ask: parts, key: parts } as const];
  return {
    examinee: { name: ODD, fileName, submission: ODD, position: 0, aliases: [] },
    sheet: { questions: parts.length === 0 ? [] : questions, shortfall },
  };
}

it("keeps a submission's text as text, in each kind of part", () => {
  const parts: SheetPart[] = [
    { kind: 'text', text: ODD },
    { kind: 'point', text: ODD },
    { kind: 'fields', title: ODD, fields: [ODD] },
    { kind: 'code', place: ODD, lines: [{ number: 1, text: ODD, change: 'removed' }] },
    {
      kind: 'logs',
      logs: [{ label: ODD, snapshot: null, entries: [{ index: 1, term: 1, command: ODD }] }],
    },
    { kind: 'story', steps: [{ text: ODD, contrast: { changed: ODD, original: ODD } }] },
  ];
  const pages = renderSheets([studentSheet('a', parts, ODD), studentSheet('b', [], ODD)], '2A');
  expect([...pages.keys()]).toEqual(['a.html', 'b.html', 'all.html']);
  for (const page of pages.values()) {
    expect(page).toContain('&lt;img src=x>');
    expect(page).not.toMatch(/<script|<img|\u202E/);
  }
});
