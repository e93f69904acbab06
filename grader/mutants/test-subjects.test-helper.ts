import { beforeAll } from 'vitest';
import type { TestSubjects } from '../practice/own-scenarios/test-subjects.ts';
import { makeSubjects } from '../publish/handout/lab-2t/subjects.ts';

export let subjects: TestSubjects = { version: 1, rafts: [] };

export function ofKind(kind: 'right' | 'wrong'): TestSubjects['rafts'] {
  return subjects.rafts.filter((raft) => raft.kind === kind);
}

export function buildSubjects(): void {
  beforeAll(async () => {
    subjects = await makeSubjects();
  });
}
