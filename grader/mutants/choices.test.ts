import { expect, it } from 'vitest';
import { labs } from '../../labs/index.ts';
import { raftLabs, scenarioIn } from '../run/lab.ts';
import { choices } from './choices.test-helper.ts';
import { labsOf } from './labs.ts';
import { pageOf } from './rafts.test-helper.ts';
import { variants } from './variants.ts';

it.each(raftLabs(labs))('each choice of lab $id has a variant', (lab) => {
  const [, section = ''] = pageOf('docs/students/grader-accepts.md').split(`\n## Lab ${lab.id}\n`);
  const items = section.split('\n\n')[1]?.match(/(?<=^- ).*/gm);
  const rows = choices[lab.id] ?? [];
  expect(items).toEqual(rows.map(({ item }) => expect.stringContaining(item)));

  const correct = variants.filter((one) => labsOf(one).includes(lab)).map(({ id }) => id);
  for (const { variants: ids, touches } of rows) {
    expect(ids).not.toEqual([]);
    expect(correct).toEqual(expect.arrayContaining([...ids]));
    expect(touches).toHaveProperty(lab.id);
    for (const [id, numbers] of Object.entries(touches)) {
      for (const number of numbers) expect(() => scenarioIn(labs, `${id}.${number}`)).not.toThrow();
    }
  }
});
