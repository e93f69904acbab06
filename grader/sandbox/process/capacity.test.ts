import { expect, it } from 'vitest';
import { defaultJobs } from './capacity.ts';

const MB = 2 ** 20;
const V1 = '4:memory:/docker/1f\n3:cpu,cpuacct:/docker/1f\n1:name=systemd:/docker/1f\n';
const period = { 'cpu/cpu.cfs_period_us': 100_000 };

it.each<[string, string, Readonly<Record<string, string | number>>, number]>([
  ['no control groups', '', {}, 16],
  ['version 2 without limits', '0::/\n', { 'cpu.max': 'max 100000', 'memory.max': 'max' }, 16],
  ['a quota of version 2', '0::/\n', { 'cpu.max': '350000 100000' }, 3],
  ['a part of a core', '0::/\n', { 'cpu.max': '50000 100000' }, 1],
  ['a quota above the cores', '0::/\n', { 'cpu.max': '6400000 100000' }, 16],
  ['768 MB', '0::/\n', { 'memory.max': 768 * MB }, 1],
  ['2 GB', '0::/\n', { 'memory.max': 2_048 * MB }, 5],
  ['a limit of a parent', '0::/a/b\n', { 'a/cpu.max': '2000 1000', 'a/b/cpu.max': 'max 1000' }, 2],
  ['a quota of version 1', V1, { ...period, 'cpu/cpu.cfs_quota_us': 200_000 }, 2],
  ['a memory limit of version 1', V1, { 'memory/docker/1f/memory.limit_in_bytes': 1_024 * MB }, 2],
  [
    'version 1 without limits',
    V1,
    {
      ...period,
      'cpu/cpu.cfs_quota_us': -1,
      'memory/memory.limit_in_bytes': '9223372036854771712',
    },
    16,
  ],
])('the jobs on 16 cores with %s', (_, groups, settings, jobs) => {
  const read = (path: string): string => {
    if (path === '/proc/self/cgroup') return groups;
    const setting = settings[path.replace('/sys/fs/cgroup/', '')];
    return setting === undefined ? '' : `${setting}\n`;
  };
  expect(defaultJobs(16, read)).toBe(jobs);
});
