/** Services in Go with unusual data. Each keeps its points, or is told which field cannot travel. */
import { expect, it } from 'vitest';
import type { Edit } from '../../sandbox/compile/bundle.ts';
import { shard } from '../../testing/exam.test-helper.ts';
import { goCopy } from '../../testing/go.test-helper.ts';
import { editsOf } from '../mutant.ts';
import { graded } from './graded.test-helper.ts';
import { inGo } from './services.test-helper.ts';

const { client, server, sessions, store } = inGo;
const packets = editsOf('kv/packets.go');
const declare = (code: string): Edit => ({
  file: 'kv/own.go',
  find: '',
  replace: `package main\n${code}`,
});

/** Adds a field to `Replicated`, and a line to each write. */
const replicated = (field: string, line: string): readonly Edit[] => [
  sessions('clock    int', `clock int\n${field}`),
  sessions('session = Session{session.id,', `${line}\nsession = Session{session.id,`),
];

const correct: Readonly<Record<string, readonly Edit[]>> = {
  'an array of empty slices': replicated(
    'buckets [8][]int',
    'r.buckets[1] = append(r.buckets[1], 1)[:0]',
  ),
  'a linked list with a map into it': [
    ...replicated('recent *recent', 'r.recent = r.recent.touch(request.number % 3)'),
    declare(`import "container/list"
      type recent struct { order *list.List; index map[int]*list.Element }
      func (r *recent) touch(key int) *recent {
        if r == nil { r = &recent{list.New(), map[int]*list.Element{}} }
        if r.index[key] == nil { r.index[key] = r.order.PushBack(uint8(key)) }
        r.order.MoveToFront(r.index[key])
        _ = r.order.Back().Value.(uint8)
        return r
      }`),
  ],
  'a struct in an any, and nil beside empty': [
    declare(`type found struct{ value []byte }
      func outputOf(output any) any {
        one, isFound := output.(found)
        if !isFound { return output }
        if one.value == nil { return nil }
        return string(one.value)
      }`),
    store('\t\t\treturn old\n\t\t}', '\t\t\treturn found{[]byte(old)}\n\t\t}\n\t\treturn found{}'),
    client('Return(reply.output)', 'Return(outputOf(reply.output))'),
  ],
};

it.each(shard(Object.keys(correct), []))(
  'a service with %s has all points of lab 3C',
  async (name) => {
    expect(await graded(goCopy(correct[name]), [], '--lab=3C')).toMatchObject({ points: 100 });
  },
);

/** Each write carries a chain. A batch, its `Body` and the chain are the levels of a command. */
const withChain = (levels: number): readonly Edit[] => [
  declare(`type link struct{ next *link }
    func chain() (head *link) { for range ${levels - 2} { head = &link{head} }; return }`),
  packets('kind string', 'kind string\nchain *link'),
  client(
    'c.env.Send(server',
    'if request.kind == "write" { request.chain = chain() }\nc.env.Send(server',
  ),
];

const wrong: Readonly<Record<string, readonly Edit[]>> = {
  'Body.err holds an error.* Use a string': [
    declare('import "errors"\nvar errWrongLeader = errors.New("wrong leader")'),
    packets('kind string', 'kind string\nerr error'),
    server('kind: "notLeader",', 'kind: "notLeader", err: errWrongLeader,'),
  ],
  'Server.logger holds a value of the type log.Logger': [
    server('"slices"', '"log"\n"slices"'),
    server('type Server struct {', 'type Server struct {\nlogger *log.Logger'),
    server('{env: env}', '{env: env, logger: log.New(log.Writer(), "", 0)}'),
  ],
  'link.next holds data that is nested too deeply': withChain(195),
};

it.each(shard(Object.keys(wrong)))('the sender crashes with "%s"', async (text) => {
  const { report } = await graded(goCopy(wrong[text]), [], '--lab=3B');
  expect(report).toMatch(RegExp(`${text}.*Verdict: crashed`));
});

it.each(shard([194], []))('a command with %i levels passes through a Raft', async (levels) => {
  const { points } = await graded(goCopy(withChain(levels)), [], '--lab=3B');
  expect(points).toBe(100);
});
