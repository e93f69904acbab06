import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lab as lab2B } from '../../../labs/2B/lab.ts';
import { allLabs } from '../../../labs/optional.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { labPages, scenarioPage } from './scenario-page.ts';
import { readScripts } from './scenario-scripts.ts';

const all = await readScripts();
const page = scenarioPage(lab2B, all);

describe('the page of the scenarios', () => {
  it.each(allLabs)('has each story and script of lab $id', (lab) => {
    const text = scenarioPage(lab, all).replace(/\s+/g, ' ');
    for (const { id, name, story, definition } of lab.scenarios) {
      expect(text).toContain(`### ${id} ${name} `);
      expect(text).toContain(story);
      if (definition || /^(search|counterexamples|allowed-steps|earlier-\w+)$/.test(name)) continue;
      expect(all[lab.id]?.scripts[id], id).toMatch(/^setup\b.*^(play|followerOf)\b/ms);
    }
  });

  it('follows a generated scenario to its helpers', () => {
    expect(all['2B']?.scripts['2B.23']).toContain('[followerOf](#followerof)');
    expect(page).toContain('leader.lead({ term: 8, log: LEADER });');
    expect(page).toContain('appendEntries(what: Append = {}): void { … }');
  });

  it('has no logic of a puppet or of the reference service, and no code for lab 2S', () => {
    expect(JSON.stringify(all)).not.toMatch(
      /#(replyTo[A-Z]|store\(|votedFor)|b\.lastTerm - a|\bexecute\(/,
    );
    expect(all['2S']).toEqual({ scripts: {}, helpers: [] });
  });

  it('has the points of a course, and no private or dropped scenario', () => {
    const scenarios = lab2B.scenarios
      .slice(0, 2)
      .map((one, at) => ({ ...one, points: 7.5, ...(at === 1 && { isPrivate: true as const }) }));
    const text = scenarioPage(lab2B, all, [{ ...lab2B, scenarios }]);
    expect(text.match(/^### 2B\.\d+|[\d.]+ points? for/gm)).toEqual(['### 2B.1', '7.5 points for']);
    expect(scenarioPage(lab2B, all, [])).toContain('do not count in your course');
  });

  it('begins with the numbers of a course', () => {
    const scenarios = lab2B.scenarios.slice(0, 1).map((one) => ({ ...one, points: 173.6 }));
    const lab = { ...lab2B, scenarios, scoring: { weight: 2, safetyCap: 60 } };
    expect(scenarioPage(lab2B, all, [lab])).toMatch(
      /has 200 points\.\n.*private scenarios have 26\.4 .*\n.* at 120 points\.\n.* costs 4 points/,
    );
    const open = { ...lab2B, scoring: { weight: 1, safetyCap: null } };
    expect(scenarioPage(lab2B, all, [open])).toMatch(/has 100 points\.\n.* at 70 points/);
  });

  it('has the names of Go in the stories only', () => {
    const text = scenarioPage(lab2B, all, undefined, 'go');
    expect(text).toContain('CommitIndex');
    expect(text.match(/```ts.*?```/gs)).toEqual(page.match(/```ts.*?```/gs));
  });

  it("is the target of the handout's link", () => {
    expect(labPages('2B', '[Read](lab.ts)', page).get('labs/2B/README.md')).toBe(
      '[Read](scenarios.md)',
    );
  });
});

it('hint names the source of a scenario in a clone', async () => {
  const { text } = await raftLab('hint', '2C.1');
  const [, file = '', line] = /To read it: (.+):(\d+)/.exec(text) ?? [];
  expect(readFileSync(file, 'utf8').split('\n')[Number(line) - 1]).toContain("'2C.1': {");
});
