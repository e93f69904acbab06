/** A user's copy of a released model passes with today's modules. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { defaultModels } from '../../formal/tla/tlc/default-check.ts';
import { shard } from '../exam.test-helper.ts';
import { raftLab } from '../run.test-helper.ts';
import { filesOfRelease, releasesSince } from './releases.test-helper.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const models = await defaultModels('spec');

// The default check covers the models that have not changed.
const cases = releasesSince('0.8.0').flatMap((version) => {
  const at = filesOfRelease(`${version}-models`);
  cpSync('spec', at('today'), { recursive: true });
  mkdirSync(at('today/models'));
  const differs = (file: string) => existsSync(at(file)) && read(at(file)) !== read(`spec/${file}`);
  return models
    .filter((model) => differs(`${model}.cfg`) || differs(`${model}.tla`))
    .map((model) => ({ version, model, at }));
});
const sample = cases.filter(({ model, version }) => version === '0.8.0' && model === 'MCLiveness');

it.each(shard(cases, sample))('$model of $version', async ({ model, at }) => {
  const own = at(`today/models/My${model}`);
  cpSync(at(`${model}.cfg`), `${own}.cfg`);
  writeFileSync(
    `${own}.tla`,
    read(at(`${model}.tla`)).replace(`MODULE ${model}`, `MODULE My${model}`),
  );
  // MCWide reaches all its goals only with the 60 walks of the default check.
  const walks = ['--behaviours', model === 'MCWide' ? '60' : '30', '--depth', '200'];
  const { code, text } = await raftLab(
    'spec',
    `My${model}`,
    '--folder',
    at('today'),
    ...(/Wide|Duties/.test(model) ? walks : []),
  );
  expect(code, text).toBe(0);
});
