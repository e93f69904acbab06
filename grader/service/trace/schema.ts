/** The JSON Schema of one line of a trace of lab 3. `docs/look-up/trace-format.md` explains the fields. */

type SchemaFields = Readonly<Record<string, object>>;

const any = {};
const text = { type: 'string' };
const flag = { type: 'boolean' };
const count = { type: 'integer', minimum: 0 };
const time = { type: 'number', minimum: 0 };
const names = list(text);

function list(items: object): object {
  return { type: 'array', items };
}

function orNull(schema: object): object {
  return { anyOf: [schema, { type: 'null' }] };
}

function record(required: SchemaFields, optional: SchemaFields = {}): object {
  return {
    type: 'object',
    required: Object.keys(required),
    properties: { ...required, ...optional },
  };
}

/** Objects whose field `tag` selects their other fields. */
function union(
  tag: string,
  cases: Readonly<Record<string, SchemaFields>>,
  optional: SchemaFields = {},
): object {
  const oneOf = Object.entries(cases).map(([name, fields]) =>
    record({ [tag]: { const: name }, ...fields }, optional),
  );
  return { type: 'object', required: [tag], discriminator: { propertyName: tag }, oneOf };
}

const packet = record({ from: text, to: text, body: any });
const origin = record({ sentIn: count, from: text, to: text, nth: count });
const role = { enum: ['follower', 'candidate', 'leader'] };
const raft = record({ role, currentTerm: count, leaderId: orNull(text), commitIndex: count });
const entry = record({ term: count, payload: record({ kind: text }) });
const changes = list({ type: 'array', minItems: 1, maxItems: 2 });

const operation = union('type', {
  get: { key: text },
  put: { key: text, value: text },
  append: { key: text, value: text },
  cas: { key: text, expected: orNull(text), value: text },
  delete: { key: text },
});

const input = union('type', {
  start: {},
  receive: { packet },
  timeout: {},
  call: { operation },
  proposed: { command: any, result: record({ accepted: flag }) },
  apply: { index: count, entry },
  restore: { index: count, data: any },
  statusChanged: {},
});

const effect = union('type', {
  send: { packet },
  setTimer: { ms: time },
  note: { text },
  propose: { command: any },
  snapshot: { index: count, data: any },
  return: { output: any },
  giveUp: {},
});

const [server, transfer] = [{ server: text }, { leader: text, follower: text }];
const action = union(
  'does',
  {
    call: { client: text, operation },
    timeout: { node: text },
    crash: { node: text },
    ...{ restart: server, pause: server, resume: server, process: server },
    ...{ deliver: { packet: origin }, drop: { packet: origin } },
    link: { from: text, to: text, state: { enum: ['open', 'cut', 'held'] } },
    partition: { groups: list(names) },
    mend: {},
    ...{ elect: server, campaign: server, vote: { ...server, candidate: text }, learnTerm: server },
    ...{ noop: { leader: text }, commit: { leader: text } },
    ...{ copy: transfer, install: transfer, learnCommit: transfer },
    heal: {},
    remark: { text },
  },
  { voters: names, servers: names, term: count, upTo: count },
);

const head = { n: count, at: time };
const step = { ...head, node: text, input: { $ref: '#/$defs/input' } };
const result = { effects: list({ $ref: '#/$defs/effect' }), changes };

const lines = {
  header: {
    format: { const: 'service' },
    version: { const: 1 },
    scenario: text,
    seed: count,
    attempt: count,
    servers: { ...names, minItems: 1, uniqueItems: true },
    hasNoops: flag,
    limits: record({ sessions: count, logEntries: count }),
  },
  service: { ...step, ...result, raft },
  client: { ...step, ...result },
  fault: { ...step, raft: orNull(raft) },
  log: { ...head, node: text, cause: record({ does: text }), changes },
  crash: { ...head, node: text },
  lost: { ...head, packet, sentAt: count, why: { enum: ['partition', 'down', 'network'] } },
  world: { ...head, action: { $ref: '#/$defs/action' }, cut: list(names) },
  end: {
    events: count,
    hash: text,
    verdict: text,
    rule: orNull(record({ id: text, sentence: text, paper: text })),
    text,
    since: orNull(count),
    steps: orNull(list(record({ id: count, at: time, action: { $ref: '#/$defs/action' } }))),
  },
};

export const serviceLineSchema = {
  $defs: { input, effect, action },
  ...union('kind', lines, { sentAt: count }),
};
