import fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { temporaryFolder } from '../grade/process/cleanup.ts';
import { emptyDisk } from '../trace/log.ts';
import { type ClusterShape, DataFolderError, openDataFolder, serversIn } from './data-folder.ts';
import { Journal } from './journal.ts';

beforeEach(() => {
  vi.spyOn(fs, 'fdatasyncSync').mockReturnValue();
  vi.spyOn(fs, 'fsyncSync').mockReturnValue();
});
afterEach(() => vi.restoreAllMocks());

const shape: ClusterShape = { servers: 1, service: 'kit' };

/** The folder of a cluster that has written two states, and was stopped. */
function usedFolder(): string {
  const path = join(temporaryFolder(), 'my data');
  const data = openDataFolder(path, shape);
  expect(data.isNew).toBe(true);
  fs.mkdirSync(join(path, 's1'));
  const journal = new Journal(join(path, 's1'));
  for (const currentTerm of [1, 2]) journal.write({ ...emptyDisk, currentTerm });
  data.close();
  return path;
}

function contentOf(path: string): readonly unknown[] {
  const names = fs.readdirSync(path, { recursive: true, encoding: 'utf8' }).sort();
  return names.map((name) => [name, name === 's1' || fs.readFileSync(join(path, name), 'hex')]);
}

/** Changes a file, without the zeros at its end. It is read and written byte for byte. */
const edit = (name: string, change: (text: string) => string) => (path: string) => {
  const file = join(path, name);
  fs.writeFileSync(file, change(fs.readFileSync(file, 'latin1').replace(/\0+$/, '')), 'latin1');
};
const remove = (name: string) => (path: string) => fs.rmSync(join(path, name));
const manifest = (from: string, to: string) =>
  edit('cluster.json', (text) => text.replace(from, to));

describe('a data folder', () => {
  it('has the format of version 1', () => {
    const path = usedFolder();
    expect(JSON.parse(fs.readFileSync(join(path, 'cluster.json'), 'utf8'))).toEqual({
      format: 'raft-lab-cluster',
      version: 1,
      servers: 1,
      service: 'kit',
      records: { 's1/journal': 2, clients: 0 },
    });
    expect([serversIn(path), serversIn(join(path, 'new'))]).toEqual([1, undefined]);
  });

  it.each<[string, (path: string) => void]>([
    ['a stop', () => {}],
    ['a crash during a write', edit('s1/journal', (text) => `${text}${text.slice(0, 20)}`)],
    ['a crash that left the lock', (path) => fs.writeFileSync(join(path, 'lock'), '2000000000\n')],
    ['an editor', edit('cluster.json', (text) => `\xef\xbb\xbf${text.replaceAll('\n', '\r\n')}`)],
  ])('opens again after %s', (_, change) => {
    const path = usedFolder();
    change(path);
    expect(openDataFolder(path, shape).isNew).toBe(false);
    expect(new Journal(join(path, 's1')).state).toMatchObject({ currentTerm: 2 });
  });

  it.each<[string, (path: string) => void]>([
    ['is in use by process', (path) => openDataFolder(path, shape)],
    ['has s1, but no cluster.json.', remove('cluster.json')],
    ['cluster.json is not JSON', edit('cluster.json', (text) => text.slice(0, 30))],
    ['cluster.json does not describe a cluster', edit('cluster.json', () => 'null')],
    ['"servers" must be a number from 1 to 9', manifest('"servers": 1', '"servers": "1"')],
    ['has version 2, but this kit reads only version 1', manifest('"version": 1', '"version": 2')],
    ['Use --servers 5,', manifest('"servers": 1', '"servers": 5')],
    ['has the data of your own service', manifest('"kit"', '"own"')],
    ['journal is missing', remove('s1/journal')],
    ['journal has lost records', edit('s1/journal', (text) => text.slice(0, -1))],
    ['journal is damaged after byte 0', edit('s1/journal', (text) => text.replace('"n"', '"m"'))],
  ])('is refused, and stays as it is: %s', (message, change) => {
    const path = usedFolder();
    change(path);
    const before = contentOf(path);
    expect(() => openDataFolder(path, shape)).toThrow(DataFolderError);
    expect(() => openDataFolder(path, shape)).toThrow(message);
    expect(contentOf(path)).toEqual(before);
  });

  it('needs a name, and cannot be a file or lie below one', () => {
    expect(() => openDataFolder('', shape)).toThrow('--data is empty.');
    const file = join(usedFolder(), 'cluster.json');
    expect(() => openDataFolder(file, shape)).toThrow('is a file. Give --data a folder.');
    expect(() => openDataFolder(join(file, 'data'), shape)).toThrow(DataFolderError);
  });
});
