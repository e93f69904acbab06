/** The languages in which a Raft can be given. A language is no kind of lab: labs, jobs and results are the same in all. */

export interface RaftLanguage {
  readonly id: 'typescript' | 'go' | 'wasm';
  readonly name: string;
  /** The file by which the kit finds a Raft. */
  readonly file: string;
}

/** If a folder has several of these files, the first one counts. */
export const LANGUAGES = [
  { id: 'typescript', name: 'TypeScript', file: 'raft.ts' },
  { id: 'go', name: 'Go', file: 'raft.go' },
  { id: 'wasm', name: 'WebAssembly', file: 'raft.wasm' },
] as const satisfies readonly RaftLanguage[];
