import { describe, expect, it } from 'vitest';
import { junit } from './junit.ts';
import { context, NASTY, perfect, REPLAY, sample, unloaded } from './samples.test-helper.ts';
import { type Element, readXml } from './xml.test-helper.ts';

/** The elements that we use, with children and attributes that junit-10.xsd allows. */
const elements: Readonly<Record<string, { attributes: string[]; children: string[] }>> = {
  testsuites: {
    attributes: ['name', 'tests', 'failures', 'errors', 'time'],
    children: ['testsuite'],
  },
  testsuite: {
    attributes: ['name', 'tests', 'failures', 'errors', 'skipped', 'time', 'timestamp', 'hostname'],
    children: ['properties', 'testcase'],
  },
  properties: { attributes: [], children: ['property'] },
  property: { attributes: ['name', 'value'], children: [] },
  testcase: {
    attributes: ['name', 'classname', 'time'],
    children: ['failure', 'skipped'],
  },
  failure: { attributes: ['message', 'type'], children: [] },
  skipped: { attributes: ['message'], children: [] },
};

function check(element: Element): void {
  const known = elements[element.name];
  expect(Object.keys(element.attributes), element.name).toEqual(known?.attributes);
  for (const child of element.children) {
    expect(known?.children, element.name).toContain(child.name);
    check(child);
  }
}

const cases = (root: Element): Element[] =>
  root.children.flatMap(({ children }) => children.filter(({ name }) => name === 'testcase'));

const ending = (testcase: Element | undefined): Element | undefined => testcase?.children[0];

describe('junit', () => {
  it('is well-formed, with the published elements and attributes', () => {
    for (const results of [sample(), sample({ text: NASTY }), perfect(), unloaded(NASTY)]) {
      check(readXml(junit(results, context)));
    }
  });

  it('counts failed and skipped tests', () => {
    const root = readXml(junit(sample(), context));
    expect(root.attributes).toMatchObject({ tests: '6', failures: '2', errors: '0' });
    expect(root.children[0]?.attributes).toMatchObject({
      name: 'Lab 2A Leader election',
      tests: '5',
      skipped: '1',
      timestamp: '2026-01-02T03:04:05',
    });
  });

  it('has the result of each scenario', () => {
    const all = cases(readXml(junit(sample(), context)));
    expect(all.map((testcase) => ending(testcase)?.attributes['type'])).toEqual([
      'no progress',
      undefined,
      'wrong',
      undefined,
      undefined,
      undefined,
    ]);
    expect(ending(all[1])?.name).toBe('skipped');
    expect(ending(all[2])?.text).toContain(`Run it again:\n  ${REPLAY}`);
    expect(ending(all[5])).toBe(undefined);
  });

  it('has points, seed, replay command, rule and paper as properties of the suite', () => {
    const [suite] = readXml(junit(sample(), context)).children;
    const properties = suite?.children[0]?.children.map(({ attributes }) => attributes);
    expect(properties?.filter(({ name }) => name?.startsWith('2A.3.'))).toEqual([
      { name: '2A.3.points', value: '4' },
      { name: '2A.3.score', value: '2' },
      { name: '2A.3.seed', value: '2' },
      { name: '2A.3.replay', value: REPLAY },
      { name: '2A.3.rule', value: 'one-vote' },
      { name: '2A.3.paper', value: '§5.2' },
    ]);
  });

  it('keeps every text that XML can hold', () => {
    const [first] = cases(readXml(junit(sample({ text: NASTY }), context)));
    const seen = NASTY.replace('\0\u001b\ud800', '\ufffd\ufffd\ufffd').replace('\r', '');
    expect(ending(first)?.attributes['message']).toBe(`no progress: ${seen}`);
  });
});
