/** The traps of a service in Go: global variables, and the order of maps. */
import { expect, it } from 'vitest';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { graded } from './graded.test-helper.ts';
import { goHosts, goServices, inGo, withGlobals } from './services.test-helper.ts';

async function reportOn(edits: readonly Edit[], scenario: string): Promise<string> {
  return (await graded(goCopy(edits), [], `--scenario=${scenario}`)).report;
}

it('the edits of all wrong services fit the Go solution', () => {
  for (const edits of [...Object.values(goHosts), ...Object.values(goServices)]) goCopy(edits);
  expect(Object.keys(goServices)).toHaveLength(12);
});

it('global variables that do not keep growing cost nothing', async () => {
  const declarations = `import ("container/list"; "log"; "strings")
    var (
      table, ring = strings.Repeat("x", 99_999), list.New()
      logger, calls = log.Default(), 0
      late []int
    )`;
  const line = 'ring.Init().PushBack(s); if calls++; calls == 200 { late = make([]int, 99_999) }';
  const { points } = await graded(goCopy(withGlobals(declarations, line)), [], '--scenario=3C.7');
  expect(points).toBe(4);
});

it('a report names the global variable that changes a step', async () => {
  const edits = withGlobals('var calls int', 'calls++; s.rounds = calls');
  expect(await reportOn(edits, '3B.1')).toMatch(
    /a global variable.* uses `calls` \(kv.globals.go:2\) at kv.server.go:\d+.*Verdict: nondeterministic/,
  );
});

it('a report names no line that runs in every event', async () => {
  const handlers = [
    'text contract.JSON) {',
    'ProposalResult) {',
    'LogEntry) {',
    'StatusChanged() {',
  ];
  const edits = [
    ...(goHosts['3A'] ?? []),
    inGo.sessions('request.number > session.number', 'request.number >= session.number'),
    ...handlers.map((head) => inGo.server(head, `${head}\n\tdefer s.tidy()\n`)),
    inGo.server(
      'type Server struct {',
      'func (s *Server) tidy() {\n\ts.done = true\n}\n\ntype Server struct {\n\tdone bool',
    ),
  ];
  const report = await reportOn(edits, '3A.9');
  expect(report).toContain('made its last assignments');
  expect(report).not.toContain('tidy');
});
