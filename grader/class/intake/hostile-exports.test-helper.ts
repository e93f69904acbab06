import { type Files, onDisk, raft, under } from './shapes.test-helper.ts';

export const both = (files: Files): string =>
  onDisk({ ...under('ada', raft('ada')), ...under('mal', files) });
