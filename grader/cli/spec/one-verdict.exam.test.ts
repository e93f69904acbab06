/** `spec tlc` agrees with `spec`, and passes no false model despite the known bugs of TLC. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { shard } from '../../testing/exam.test-helper.ts';
import { raftLab } from '../../testing/run.test-helper.ts';
import { expectSharedVerdict, SHARED_VERDICTS } from './one-verdict.test-helper.ts';
import { writeToy } from './toy-models.test-helper.ts';

const jar = process.env['TLA2TOOLS_JAR'] ?? '';

const FAIR = String.raw`Spec == Init /\ [][Next]_x /\ WF_x(Next)`;
const CLAIMED = 'SPECIFICATION Spec PROPERTY Claim';

const FALSE_LIVENESS = [
  {
    what: 'a constraint cuts off every fair behaviour',
    toy: () => writeToy(`${CLAIMED} CONSTRAINT Small`, `${FAIR}\nClaim == <>(x = 7)`),
    options: [],
    said: /found no fair behaviour/,
  },
  {
    what: 'two workers race',
    toy: () =>
      writeToy(
        CLAIMED,
        String.raw`Slow == x = 0 /\ (\E a, b \in 1..1000 : a + b = 0) /\ UNCHANGED x
Spec == Init /\ [][x' = 1 \/ x' = 0 \/ Slow]_x
Claim == [](x = 1 => [](x = 0 => [](x = 0)))`,
      ),
    options: ['--workers', '2'],
    said: /Claim does not hold/,
  },
  {
    what: 'random walks check it',
    toy: () => writeToy(CLAIMED, "Spec == Init /\\ [][x' = 1]_x\nClaim == <>[](x = 0)"),
    options: ['--simulate', '--behaviours', '5'],
    said: /Claim does not hold|without --simulate/,
  },
  {
    what: 'a cycle has 96 states',
    toy: () => writeToy(CLAIMED, `${FAIR}\nClaim == <>[](x # 0)`, { size: 96 }),
    options: [],
    said: /Claim does not hold|exactly 96 states/,
  },
];

const seats = (start: string): string => String.raw`EXTENDS Integers
(* ${start} Seats
variables free = 2;
process buyer \in 1..3
begin
  Buy: if free > 0 then free := free - 1; end if;
end process;
end algorithm; *)
NeverOversold == free >= 0`;

describe.runIf(jar)('TLC', () => {
  it.for(shard(SHARED_VERDICTS, SHARED_VERDICTS.slice(-1)))(
    'has the same verdict on $what',
    async (shared) => {
      await expectSharedVerdict(shared, ['tlc']);
    },
  );

  it.for(shard(FALSE_LIVENESS))(
    'passes no false liveness if $what',
    async ({ toy, options, said }) => {
      const { code, text } = await raftLab('spec', 'tlc', toy().file, ...options);
      expect([code, text]).toEqual([1, expect.stringMatching(said)]);
    },
  );

  it.for(shard(['Toy'], []))(
    'finds a fair behaviour of %s, whose specification is LOCAL',
    async () => {
      const { file } = writeToy(CLAIMED, `LOCAL ${FAIR}\nClaim == []<>(x = 0)`);
      writeFileSync(file, `Notes\n${readFileSync(file, 'utf8')}More notes\n====\n`);
      const { code, text } = await raftLab('spec', 'tlc', file);
      expect(code, text).toBe(0);
    },
  );

  it.for(shard(['--algorithm', '--fair algorithm'], []))(
    'and the kit refuse an old translation of an %s',
    async (start) => {
      const { place, file } = writeToy('SPECIFICATION Spec INVARIANT NeverOversold', seats(start));
      await execa('java', ['-cp', resolve(jar), 'pcal.trans', '-nocfg', 'Toy.tla'], { cwd: place });
      const fresh = await raftLab('spec', file);
      expect([fresh.code, fresh.text]).toEqual([0, expect.not.stringContaining('PlusCal')]);
      writeFileSync(file, readFileSync(file, 'utf8').replace('if free > 0', 'if free >= 0'));
      for (const command of [[], ['tlc']]) {
        const { code, text } = await raftLab('spec', ...command, file);
        expect([code, text]).toEqual([1, expect.stringContaining('Translate it again')]);
      }
    },
  );
});
