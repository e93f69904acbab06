/**
 * A small Raft in each language, with which the grader tests the machine (`trial.ts`).
 *
 * Every server declares itself leader when it starts, so a working grader must give the verdict "wrong". Students get
 * this code, and it reveals nothing of the solution.
 */
import { STANDARD_PACKAGES } from '../go/rules.ts';

const LEADER = `{
  "currentTerm": 1, "votedFor": null, "log": [], "snapshot": null, "role": "leader", "leaderId": null,
  "commitIndex": 0, "lastApplied": 0, "votesGranted": [], "nextIndex": {}, "matchIndex": {}
}`;

export const IN_TYPESCRIPT = `
import { notWrittenYet } from './contract/index.ts';

const unused = \`electionTimeout heartbeatTimeout clientRequest takeSnapshot changeServers
  handleRequestVoteRequest handleRequestVoteResponse handleAppendEntriesRequest handleAppendEntriesResponse
  handleInstallSnapshotRequest handleInstallSnapshotResponse\`.split(/\\s+/);

export const raft = {
  ...Object.fromEntries(unused.map((name) => [name, () => notWrittenYet(name, '2A')])),
  restart: () => ({ state: ${LEADER}, effects: [] }),
};
`;

/** It imports every package that a submission may import, so that a build tests all of them. */
export const IN_GO = `package main

import "raft/contract"
${STANDARD_PACKAGES.map((path) => `import _ "${path}"`).join('\n')}

type unused struct{ contract.Raft }
type server struct {
  contract.ServerState
  unused
}

func restart(*contract.PersistentState, *contract.Environment) *server {
  s := &server{}
  s.CurrentTerm, s.Role = 1, contract.Leader
  return s
}

func init() { contract.Serve(restart) }
func main() {}
`;

/**
 * Returns a module in WebAssembly's binary format. Its function `step` gives the same reply to every call.
 *
 * The format is a header and a list of sections. Each section has a number, a length and its content.
 */
export function inWasm(): Buffer {
  const reply = `{"protocol": 1, "state": ${LEADER}, "effects": []}`;
  // A number in two bytes, with seven bits in each (LEB128).
  const size = (length: number): number[] => [128 + (length % 128), length >> 7];
  const sized = (...bytes: readonly number[]): number[] => [...size(bytes.length), ...bytes];
  const text = (value: string): number[] => sized(...Buffer.from(value));
  const [i32, constant, call, end] = [0x7f, 0x41, 0x10, 0x0b] as const;
  // The body of `step`: no local variables, and the call `output(0, reply.length)`. The reply lies at address 0.
  const step = sized(0, constant, 0, constant, ...size(reply.length), call, 0, end);
  return Buffer.from([
    ...[0, ...Buffer.from('asm'), 1, 0, 0, 0], // header, with version 1
    ...[1, ...sized(1, 0x60, 2, i32, i32, 0)], // one type: a function of two i32, without a result
    ...[2, ...sized(1, ...text('raft'), ...text('output'), 0, 0)], // one import: the function `raft.output`
    ...[3, ...sized(1, 0)], // one own function, `step`, of that type
    ...[5, ...sized(1, 0, 1)], // one memory, of one page
    ...[7, ...sized(2, ...text('step'), 0, 1, ...text('memory'), 2, 0)], // two exports
    ...[10, ...sized(1, ...step)], // the code of `step`
    ...[11, ...sized(1, 0, constant, 0, end, ...text(reply))], // the data at address 0
  ]);
}
