/** Reads the commits of a clone: those of its default branch, and the files of each. */
import type { DatedCommit } from '../commits/history.ts';
import type { HandedInFile } from '../intake/handed-in.ts';
import { COMMITS_MAX, type GitLog, type LogRequest } from '../intake/reader-tasks.ts';
import { DamagedRepository, GitFolder } from './git-folder.ts';
import { OBJECT_ID, ObjectStore } from './objects.ts';
import { Refs } from './refs.ts';
import { filesInTree } from './tree-files.ts';

interface ParsedCommit extends DatedCommit {
  readonly tree: string;
  readonly parent: string | undefined;
}

type Branch = Pick<GitLog, 'branch' | 'gap'>;

const REMOTE = 'refs/remotes/origin/';
/** A tag can name another tag. Nobody makes a longer chain by hand. */
const TAGS_MAX = 5;
/** A later date of a commit counts as this one, in seconds. The kit's times have years from 1970 to 2099. */
const SECONDS_MAX = Date.UTC(2099, 11, 31) / 1000;

export class Repository {
  readonly #folder: GitFolder;
  readonly #objects: ObjectStore;

  /** @param path - The `.git` folder. */
  constructor(path: string) {
    this.#folder = new GitFolder(path);
    this.#objects = new ObjectStore(this.#folder);
  }

  /** @throws DamagedRepository if even the commit that is checked out cannot be read. */
  log({ start, tags }: Omit<LogRequest, 'git'>): GitLog {
    const refs = new Refs(this.#folder);
    const head = refs.resolve('HEAD');
    if (head === null && refs.targetOf('HEAD') === null)
      throw new DamagedRepository('HEAD is missing');
    const tagged = tags.flatMap((tag) => refs.resolve(`refs/tags/${tag}`) ?? []);
    return {
      ...(start === 'checkout' ? this.#firstParents(head) : this.#defaultBranch(refs)),
      checkedOut: head === null ? null : dated(this.#commit(head)),
      tagged: tagged.flatMap((id) => this.#commitIfIntact(id) ?? []).map(dated),
    };
  }

  /** @throws DamagedRepository if the clone lacks the commit. */
  filesOf(commit: string): readonly HandedInFile[] {
    return filesInTree(this.#objects, this.#commit(commit).tree);
  }

  /**
   * A clone has the default branch twice: as it was fetched, and as a local branch. The fetched one is newer after
   * `git fetch`, and after a forced push. So the local one counts only if it continues the fetched one.
   */
  #defaultBranch(refs: Refs): Branch {
    const name =
      refs.targetOf(`${REMOTE}HEAD`)?.slice(REMOTE.length) ??
      refs.targetOf('HEAD')?.slice('refs/heads/'.length) ??
      ['main', 'master'].find((usual) => refs.resolve(`refs/heads/${usual}`) !== null);
    if (name === undefined) return this.#firstParents(refs.resolve('HEAD'));
    const fetched = refs.resolve(`${REMOTE}${name}`);
    const local = this.#firstParents(refs.resolve(`refs/heads/${name}`));
    const isCurrent = fetched === null || local.branch.some(({ id }) => id === fetched);
    return isCurrent ? local : this.#firstParents(fetched);
  }

  /** Follows the first parents of a commit. A merge then counts with its own date, whenever its parts were written. */
  #firstParents(tip: string | null): Branch {
    // A shallow clone lists the commits whose parents it lacks.
    const cutOff = new Set(`${this.#folder.read('shallow') ?? ''}`.split('\n'));
    const branch: DatedCommit[] = [];
    for (let id = tip ?? undefined; id !== undefined;) {
      if (branch.length === COMMITS_MAX) return { branch, gap: 'long' };
      const commit = this.#commitIfIntact(id);
      if (commit === null) return { branch, gap: 'damaged' };
      branch.push(dated(commit));
      if (commit.parent !== undefined && cutOff.has(id)) return { branch, gap: 'shallow' };
      id = commit.parent;
    }
    return { branch, gap: null };
  }

  #commitIfIntact(id: string): ParsedCommit | null {
    try {
      return this.#commit(id);
    } catch (error) {
      if (error instanceof DamagedRepository) return null;
      throw error;
    }
  }

  /** Reads a commit, or the commit that an annotated tag names. */
  #commit(id: string, tagCount = 0): ParsedCommit {
    const { type, content } = this.#objects.read(id);
    // The message follows an empty line, and must not be taken for a field.
    const headerEnd = content.indexOf('\n\n');
    const lines = content
      .toString('latin1', 0, headerEnd === -1 ? undefined : headerEnd)
      .split('\n');
    const field = (name: string): string | undefined =>
      lines.find((line) => line.startsWith(`${name} `))?.slice(name.length + 1);
    if (type === 'tag' && tagCount < TAGS_MAX)
      return this.#commit(field('object') ?? '', tagCount + 1);
    const tree = field('tree') ?? '';
    const [, seconds] = /> (\d+) [+-]\d+$/.exec(field('committer') ?? '') ?? [];
    if (type !== 'commit' || !OBJECT_ID.test(tree) || seconds === undefined)
      throw new DamagedRepository(`the object ${id} is no commit`);
    const date = new Date(Math.min(Number(seconds), SECONDS_MAX) * 1000);
    return { id, time: date.toISOString().replace('.000', ''), tree, parent: field('parent') };
  }
}

function dated({ id, time }: DatedCommit): DatedCommit {
  return { id, time };
}
