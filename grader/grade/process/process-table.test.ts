import { Readable } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { ProcessTable, TABLE_COMMANDS } from './process-table.ts';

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
  const table = await tableOf('0 0 0 90000\r\n4242 4243 204800 7\r\n4243 4242 1024 1\r\n\r\n');
  expect(table.usageOf(4242)).toEqual({ memoryMb: 201, processorMs: 8_000 });
  expect(table.usageOf(0)).toEqual({ memoryMb: 0, processorMs: 90_000_000 });
});

it('knows only complete tables', async () => {
  const table = await tableOf('1 0 1024 1\n\n1 0 2048 2\n');
  expect(table.usageOf(1)?.memoryMb).toBe(1);
});

it.runIf(process.platform !== 'win32')(
  'measures this process with the command of Unix',
  async () => {
    const table = ProcessTable.ofSystem(TABLE_COMMANDS.unix);
    const usage = await vi.waitUntil(() => table.usageOf(process.pid), { timeout: 60_000 });
    expect(usage.memoryMb).toBeGreaterThan(20);
    expect(usage.memoryMb).toBeLessThan(10_000);
  },
);
