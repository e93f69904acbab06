import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { ProcessTable } from './process-table.ts';

async function tableOf(text: string): Promise<ProcessTable> {
  const output = Readable.from([text]);
  const table = new ProcessTable(output);
  await new Promise((end) => output.on('close', end));
  return table;
}

it('reads the times and sizes of macOS, and adds up the children', async () => {
  const table = await tableOf(
    '    1     0   1024   12:34.56\n  501     1 102400   0:07.25\n  502   501  51200   1:00.50\n\n',
  );
  expect(table.usageOf(501)).toEqual({ memoryMb: 150, processorMs: 67_750 });
  expect(table.usageOf(7)).toBeNull();
});

it('reads the table of Windows, where processes can seem to be their own ancestors', async () => {
  const table = await tableOf(
    '0 0 0 90000 0\r\n4242 4243 204800 7 50\r\n4243 4242 1024 1 50\r\n\r\n',
  );
  expect(table.usageOf(4242)).toEqual({ memoryMb: 201, processorMs: 8_000 });
  expect(table.usageOf(0)).toEqual({ memoryMb: 0, processorMs: 90_000_000 });
});

it('leaves out the children of an earlier process with the same id', async () => {
  const lines = [
    '4200 9000 90112 1 134116000500000000', // a worker
    '4300 4200 10240 1 134116000500010000', // its compiler, a millisecond later
    '5000 4200 200000 300 134116000000000000', // explorer.exe, whose parent ended at login
    '6000 5000 1800000 900 134116000600000000', // a browser, started later from explorer.exe
    '7000 4300 500000 60 134116000500005000', // the child of an earlier process 4300
  ];
  const table = await tableOf(`${lines.join('\r\n')}\r\n\r\n`);
  expect(table.usageOf(4200)).toEqual({ memoryMb: 98, processorMs: 2_000 });
});

it('knows only complete tables', async () => {
  const table = await tableOf('1 0 1024 1\n\n1 0 2048 2\n');
  expect(table.usageOf(1)?.memoryMb).toBe(1);
});
