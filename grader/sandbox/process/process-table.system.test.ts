import { expect, it, vi } from 'vitest';
import { ProcessTable, TABLE_COMMANDS } from './process-table.ts';

it('measures this process with the command of Unix', async () => {
  const table = ProcessTable.ofSystem(TABLE_COMMANDS.unix);
  const usage = await vi.waitUntil(() => table.usageOf(process.pid), { timeout: 240_000 });
  expect(usage.memoryMb).toBeGreaterThan(20);
  expect(usage.memoryMb).toBeLessThan(10_000);
});
