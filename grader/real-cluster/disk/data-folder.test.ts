import fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { temporaryFolder } from '../../sandbox/process/cleanup.ts';
import { emptyDisk } from '../../trace/log.ts';
import { NamedClients } from '../named-clients.ts';
import { type ClusterShape, DataFolderError, openDataFolder, serversIn } from './data-folder.ts';
import { Journal } from './journal.ts';
import { writeRecords } from './record-file.ts';

beforeEach(() => {
  vi.spyOn(fs, 'fdatasyncSync').mockReturnValue();
  vi.spyOn(fs, 'fsyncSync').mockReturnValue();
});
afterEach(() => vi.restoreAllMocks());

const shape: ClusterShape = { servers: 1, service: 'kit' };

/** The folder of a cluster that has written two states, and has ended. */
async function usedFolder(ending: 'stop' | 'kill' = 'stop'): Promise<string> {
  const path = join(temporaryFolder(), 'my data');
  const data = await openDataFolder(path, shape);
  expect(data.isNew).toBe(true);
  const journal = new Journal(join(path, 's1'));
  for (const currentTerm of [1, 2]) journal.write({ ...emptyDisk, currentTerm });
  journal.close();
  const atStart = fs.readFileSync(join(path, 'cluster.json'));
  data.close();
  if (ending === 'kill') fs.writeFileSync(join(path, 'cluster.json'), atStart);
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
  it('has the format of version 2', async () => {
    const path = await usedFolder();
    expect(JSON.parse(fs.readFileSync(join(path, 'cluster.json'), 'utf8'))).toEqual({
      format: 'raft-lab-cluster',
      version: 2,
      servers: 1,
      service: 'kit',
      records: { 's1/journal': 2, clients: 0 },
    });
    expect([serversIn(path), serversIn(join(path, 'new'))]).toEqual([1, undefined]);
  });

  it.each<[string, (path: string) => void]>([
    ['a stop', () => {}],
    ['a crash during a write', edit('s1/journal', (text) => `${text}${text.slice(0, 12)}`)],
    ['a crash during a snapshot', (path) => fs.writeFileSync(join(path, 's1/journal.new'), 'half')],
    ['an editor', edit('cluster.json', (text) => `\xef\xbb\xbf${text.replaceAll('\n', '\r\n')}`)],
  ])('opens again after %s', async (_, change) => {
    const path = await usedFolder();
    change(path);
    const data = await openDataFolder(path, shape);
    expect(data.isNew).toBe(false);
    expect(new Journal(join(path, 's1')).state).toMatchObject({ currentTerm: 2 });
    expect(fs.readdirSync(join(path, 's1'))).toEqual(['journal']);
    data.close();
  });

  it.each<[string, (path: string) => void]>([
    ['has clients, but no cluster.json.', remove('cluster.json')],
    ['cluster.json is not JSON', edit('cluster.json', (text) => text.slice(0, 30))],
    ['cluster.json does not describe a cluster', edit('cluster.json', () => 'null')],
    ['"servers" must be a number from 1 to 9', manifest('"servers": 1', '"servers": "1"')],
    ['has version 3, but this kit reads only', manifest('"version": 2', '"version": 3')],
    ['Use --servers 5,', manifest('"servers": 1', '"servers": 5')],
    ['has the data of your own service', manifest('"kit"', '"own"')],
    ['journal is missing', remove('s1/journal')],
    ['journal has lost records', edit('s1/journal', (text) => text.slice(0, -1))],
    ['journal is damaged after byte 0', edit('s1/journal', (text) => text.replace('"n"', '"m"'))],
  ])('is refused, and stays as it is: %s', async (message, change) => {
    const path = await usedFolder();
    change(path);
    await expectRefusal(path, message);
  });

  it.each<[string, (path: string) => void]>([
    ['journal is missing', remove('s1/journal')],
    ['journal has lost records', edit('s1/journal', () => '')],
    ['clients is missing', remove('clients')],
    ['clients has lost records', edit('clients', () => '')],
  ])('is refused after a kill too: %s', async (message, change) => {
    const path = await usedFolder('kill');
    change(path);
    await expectRefusal(path, message);
  });

  it('serves one cluster at a time', async () => {
    const path = await usedFolder();
    const data = await openDataFolder(path, shape);
    await expect(openDataFolder(path, shape)).rejects.toThrow('is in use by process');
    data.close();
  });

  it('is completed after a crash during its first start', async () => {
    const path = temporaryFolder();
    const unfinished = { format: 'raft-lab-cluster', version: 2, ...shape, records: {} };
    fs.writeFileSync(join(path, 'cluster.json'), JSON.stringify(unfinished));
    const data = await openDataFolder(path, shape);
    data.close();
    expect(data.isNew).toBe(true);
    expect(fs.readdirSync(path).sort()).toEqual(['clients', 'cluster.json', 's1']);
  });

  it("is not new if it has another program's lock", async () => {
    const path = temporaryFolder();
    fs.writeFileSync(join(path, '.lock-waf'), 'mine');
    await expectRefusal(path, 'has .lock-waf, but no cluster.json');
  });

  it('needs a name, and cannot be a file or lie below one', async () => {
    await expect(openDataFolder('', shape)).rejects.toThrow('--data is empty.');
    const file = join(await usedFolder(), 'cluster.json');
    await expect(openDataFolder(file, shape)).rejects.toThrow('is a file. Give --data a folder.');
    await expect(openDataFolder(join(file, 'data'), shape)).rejects.toThrow(DataFolderError);
  });
});

describe('a data folder of version 1', () => {
  /** A killed cluster, whose only server has not written yet. */
  function oldFolder(): string {
    const path = temporaryFolder();
    const records = { 's1/journal': 0, clients: 0 };
    const old = { format: 'raft-lab-cluster', version: 1, ...shape, records };
    fs.writeFileSync(join(path, 'cluster.json'), JSON.stringify(old));
    fs.writeFileSync(join(path, 'lock'), '2000000000\n');
    writeRecords(join(path, 's1/journal'), []);
    const requests = [1, 2].map((n) => ({ n, client: 'me', request: n, output: 10 * n }));
    writeRecords(join(path, 'clients'), requests);
    return path;
  }

  it('keeps the last request of each name, also if the upgrade is repeated after a crash', async () => {
    const path = oldFolder();
    for (const _ of ['first', 'repeated']) {
      manifest('"version": 2', '"version": 1')(path);
      (await openDataFolder(path, shape)).close();
    }
    (await openDataFolder(path, shape)).close();
    expect(fs.readdirSync(path).sort()).toEqual(['clients', 'cluster.json', 's1']);
    const file = join(path, 'clients');
    const named = new NamedClients({ open: () => expect.fail(), clientsMax: 1, namesMax: 1, file });
    const name = { client: 'me', request: 2 };
    const reply = named.ask({ name, operation: { type: 'delete', key: 'x' }, refusal: null }, 's1');
    expect(await reply).toEqual({ status: 200, body: 20 });
    named.close();
  });

  it("opens with the reference service, until the kit's store has taken it over", async () => {
    const path = oldFolder();
    const withReference = () => openDataFolder(path, { ...shape, service: 'reference' });
    (await withReference()).close();
    (await openDataFolder(path, shape)).close();
    await expect(withReference()).rejects.toThrow('--reads majority cannot read. Use --reads log');
  });

  it.each<[string, (path: string) => void]>([
    ['journal is missing', remove('s1/journal')],
    ['is in use by process', edit('lock', () => `${process.pid}\n`)],
  ])('is refused, and stays as it is: %s', async (message, change) => {
    const path = oldFolder();
    change(path);
    await expectRefusal(path, message);
  });
});

async function expectRefusal(path: string, message: string): Promise<void> {
  const before = contentOf(path);
  await expect(openDataFolder(path, shape)).rejects.toThrow(DataFolderError);
  await expect(openDataFolder(path, shape)).rejects.toThrow(message);
  expect(contentOf(path)).toEqual(before);
}
