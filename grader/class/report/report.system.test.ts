import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import {
  NASTY,
  perfect,
  sample,
  unloaded,
  withUnjudgedLab,
} from '../../grade/formats/samples.test-helper.ts';
import { viewerFile } from '../../viewer/bundles/viewer-files.ts';
import type { StoredSubmission } from '../directory.ts';
import { stored } from '../samples.test-helper.ts';
import { failureGroups } from './failure-groups.ts';
import { furtherMaps } from './heat-map.tsx';
import { renderPage } from './page.tsx';
import { manifest } from './report.test-helper.ts';
import { reportHtml } from './report.tsx';
import { withDistinctNames } from './report-data.ts';
import { similarCode } from './similar-code.ts';

const built = await viewerFile('grader/class/report/table-script.ts');

const all = [
  stored('ada', sample()),
  stored('bob', sample({ submission: 'bob' })),
  stored('eve', unloaded()),
];

it('499 of 500 points are not all points', () => {
  const two = [499, 500].map((earned) =>
    stored(`${earned}`, { ...perfect(), points: 500, earned }),
  );
  expect(reportHtml(manifest, two)).toContain('<b>1</b>with all points');
});

it('doubts about a submission need attention, and students with the same name are told apart', () => {
  const wei = (login: string) => ({ ...stored(login, sample()), people: [{ name: 'Wei', login }] });
  const two = withDistinctNames([
    { ...wei('w1'), match: 'none' },
    { ...wei('w2'), hasUnusedFiles: true },
  ]);
  const text = reportHtml(manifest, two).replace(/<[^>]*>/g, '');
  expect(text).toContain('1 × not on the class list: Wei (w1)');
  expect(text).toContain('1 × another version of a file was not graded: Wei (w2)');
});

it('0 points and a skipped upload need attention', () => {
  const two: readonly StoredSubmission[] = [
    stored('ada', { ...sample(), earned: 0 }),
    { ...stored('bob', perfect()), hasSkippedUpload: true },
  ];
  const html = reportHtml(manifest, two);
  expect(html).toContain('<b>2</b>need attention');
  expect(html).toContain('<td class="remark">0 points: 2A.1 failed (no progress)');
  expect(html).toContain('<td class="remark">an earlier upload was graded');
});

it('very few points need attention', () => {
  const html = reportHtml(manifest, [stored('ada', { ...sample(), earned: 2, points: 100 })]);
  expect(html).toContain('<b>1 × under 20 % of the points: 2A.1 failed (no progress)</b>');
});

it('code that can be neither run nor read is named as not compared', () => {
  const html = reportHtml(manifest, [
    { ...stored('bob', unloaded()), fingerprints: Uint32Array.of() },
  ]);
  expect(html).toMatch(/Not compared, [^:]+: <a [^>]+>bob<\/a>\./);
});

it('a lab that 0.6.0 refused in Go needs attention', () => {
  const results = withUnjudgedLab(
    'Lab 2G does not work in Go, so write it in TypeScript or leave it out.',
  );
  const html = reportHtml(manifest, [stored('ada', results)]);
  expect(html).toContain('1 × lab 2G was not judged');
  expect(html).not.toContain('Nobody failed');
});

it('the heat map of a large class continues on further pages', () => {
  const many = Array.from({ length: 301 }, (_, at) => stored(`s${at}`, perfect()));
  expect(reportHtml(manifest, many)).toContain('<a href="scenarios-2.html#scenarios">301 to 301');
  const pages = furtherMaps(many).map(([file, content]) => [file, content().match(/>s\d+</g)]);
  expect(pages).toEqual([['scenarios-2.html', ['>s300<']]]);
});

describe('failure groups', () => {
  const groupsIn = (submissions: readonly StoredSubmission[]): readonly unknown[] =>
    failureGroups(submissions).map(({ lab, reasons, members }) => ({
      lab,
      reasons: reasons.map(({ name, handlers, scenarios }) => [name, ...handlers, ...scenarios]),
      members: [...members],
    }));

  it('merge the failures of the same people, and leave out submissions that cannot run', () => {
    const { labs, ...others } = sample({ submission: 'cleo' });
    const one = labs.map((lab) => ({ ...lab, scenarios: lab.scenarios.slice(2) }));
    expect(groupsIn(all)).toEqual([
      {
        lab: '2A',
        reasons: [
          ['no progress', '2A.1'],
          ['one-vote', 'restart', '2A.3'],
        ],
        members: ['ada', 'bob'],
      },
    ]);
    expect(groupsIn([...all, stored('cleo', { ...others, labs: one })])).toEqual([
      { lab: '2A', reasons: [['one-vote', 'restart', '2A.3']], members: ['ada', 'bob', 'cleo'] },
      { lab: '2A', reasons: [['no progress', '2A.1']], members: ['ada', 'bob'] },
    ]);
  });
});

describe('the report of a class', () => {
  it('has a row for each scenario and a column for each submission', () => {
    const html = reportHtml(manifest, all);
    const link = (id: string, to: string, text: string): string =>
      `<a href="submissions/${id}/failures.html${to}">${text}</a>`;
    expect(html).toContain(
      `<th>${link('ada', '', 'ada')}</th><th>${link('bob', '', 'bob')}</th></tr></thead>`,
    );
    const rows = html.match(/<tr id="2A\..*?<\/tr>/g) ?? [];
    const half = (id: string): string =>
      `<td class="part">${link(id, '#2A.3', 'W').replace('<a ', '<a title="one-vote, 1 of 2 seeds passed" ')}</td>`;
    expect(rows[2]).toBe(
      `<tr id="2A.3"><th scope="row">2A.3 <span>one-vote</span></th><td class="n">0</td>${half('ada')}${half('bob')}</tr>`,
    );
    expect(rows[4]).toContain('<td class="pass">passed</td><td class="pass">passed</td>');
    expect(html).toContain('href="submissions/ada/student.txt"');
  });

  it('begins with the submissions that need attention', () => {
    const html = reportHtml(manifest, [
      ...all,
      { ...stored('gus', unloaded('no raft.ts found.')), unreadable: 'no raft.ts' },
    ]);
    const lines = html.match(/<li><b>1 × .*?<\/li>/g) ?? [];
    expect(lines.map((line) => line.replace(/<[^>]*>/g, ''))).toEqual([
      '1 × cannot run: unexpected end of file: eve',
      '1 × no raft.ts: gus',
    ]);
  });

  it('shows the progress since earlier gradings', () => {
    const before = { name: 'first', all: [stored('ada', perfect())] };
    const html = reportHtml(manifest, all, { before: [before] });
    expect(html).toContain('<th>student</th><th class="n">first</th><th class="n">now');
    expect(html).toMatch(
      />ada<\/a><\/th><td class="n">100 %<\/td><td class="n bar" style="--part-of-all:38%">38 %/,
    );
    expect(html).toMatch(/>bob<\/a><\/th><td class="n"><\/td><td class="n bar"/);
  });

  it('names submissions with similar code', () => {
    const fingerprints = Uint32Array.from({ length: 60 }, (_, at) => at);
    const alike = all.map((one) => (one.id === 'eve' ? one : { ...one, fingerprints }));
    expect(reportHtml(manifest, alike)).toContain('<a href="similar/1.html">ada and bob</a> 100 %');
    expect(reportHtml(manifest, all)).not.toContain('ada and bob');
  });

  it('names copies of earlier classes, but not the own earlier code of a student', () => {
    const fingerprints = Uint32Array.from({ length: 60 }, (_, at) => at);
    const people = [{ email: 'ada@example.edu' }];
    const before = { ...stored('old-ada', perfect()), fingerprints };
    const now = [{ ...stored('ada', perfect()), fingerprints, people }];
    const html = (author: typeof people): string =>
      reportHtml(manifest, now, {
        similar: similarCode(now, [{ ...before, people: author, earlierClass: '../2025/results' }]),
      });
    const text = html([{ email: 'bob@example.edu' }]).replace(/<[^>]*>/g, '');
    expect(text).toContain('Similar to an earlier class ada and old-ada in ../2025/results 100 %');
    expect(html(people)).not.toContain('earlier class');
  });

  it('names copies of the reference, and code that cannot be compared', () => {
    const fingerprints = Uint32Array.from({ length: 60 }, (_, at) => at);
    const html = reportHtml(manifest, [
      { ...stored('ada', perfect()), fingerprints, fromReference: 98 },
      { ...stored('bob', perfect()), fingerprints: Uint32Array.of(), fromReference: 0 },
    ]);
    expect(html).toMatch(/Similar to the reference<\/b> <a [^>]+>ada<\/a> 98 %/);
    expect(html).toMatch(/Not compared, [^:]+: <a [^>]+>bob<\/a>\./);
  });

  it('is written without failures, and without submissions', () => {
    expect(reportHtml(manifest, [stored('ada', perfect())])).toContain('Nobody failed');
    expect(reportHtml(manifest, [])).toContain('<b>0</b>submissions');
  });

  it('escapes the texts of students', () => {
    const bad = `<script>alert(1)</script>" onclick="x" ${NASTY}`;
    const html = reportHtml(
      manifest,
      [stored(bad.replaceAll('/', ''), sample({ text: bad })), stored('eve', unloaded(bad))],
      { script: built },
    );
    expect(html.match(/<script/g)).toHaveLength(1);
    expect(html).not.toMatch(/<b a=/);
    expect(html).not.toMatch(/" onclick=/);
    const [, script = ''] = /<script>(.*)<\/script>/s.exec(html) ?? [];
    const hash = createHash('sha256').update(script).digest('base64');
    expect(html).toContain(
      `default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`,
    );
    expect(html).not.toMatch(/(src|href)="?(https?:)?\/\//);
  });

  it('makes control characters, half surrogate pairs and changes of direction visible', () => {
    const htmlText = (text: string) => /<\/h1>(.*)<\/main>/s.exec(renderPage('', text))?.[1];
    expect(htmlText('a\u0000b\u001b\ud800\u202e\nc é 🙂')).toBe(
      'a\ufffdb\ufffd\ufffd\ufffd\nc é 🙂',
    );
    expect(htmlText('<&>"\'')).toBe("&lt;&amp;>&quot;'");
  });
});
