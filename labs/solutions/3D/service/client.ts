/** A read needs no session. */
function requestFor(s: ClientState, operation: Operation, env: Environment): Request | Read {
  const { number, sessionId } = s;
  if (operation.type === 'get') return { type: 'read', client: env.id, number, key: operation.key };
  if (sessionId === null) return { type: 'register', client: env.id, number };
  return { type: 'request', client: env.id, number, sessionId, operation };
}
