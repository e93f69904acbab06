import { describe, expect, it } from 'vitest';
import { labs } from '../../../labs/index.ts';
import { makeSheet } from '../../diagnosis/questions/sheet.ts';
import { QUESTION_LABS, type QuestionLab } from '../../grade/questions/sheet.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { goCopy, HAS_GO } from '../../testing/go.test-helper.ts';
import { loadRaft } from '../../worker/load-raft.ts';
import { compile } from '../../worker/local/compile.ts';

describe.runIf(HAS_GO)('a Raft in Go', () => {
  it.each(shard<QuestionLab>(QUESTION_LABS, ['2B']))(
    'gets four predictions on lab %s, with its conditions',
    async (lab) => {
      const subject = loadRaft(await compile(goCopy()));
      const properties = labs.find(({ id }) => id === lab)?.properties ?? [];
      const { questions, shortfall } = makeSheet(
        { subject, properties },
        { lab, seed: 1, reader: 'tutor' },
      );
      expect(shortfall).toBeNull();
      expect(questions).toHaveLength(4);
      for (const question of questions) {
        expect(question).toMatchObject({ kind: 'next', lab });
        const code = question.key.filter((part) => part.kind === 'code');
        expect(code.map(({ place }) => place)).toContainEqual(expect.stringMatching(/^\w+\.go$/));
      }
    },
  );
});
