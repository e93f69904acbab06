/**
 * The script that runs in the sandboxed frame of an `IsolatedWorker`. It starts a Web Worker, and passes messages
 * between that worker and the page. It is a string, because the page's security policy allows it by its hash.
 */

/** Matches the path in an import of a chunk: a file with code that several of the site's scripts share. */
export const CHUNK_IMPORT = /"\.\/(chunk-\w+\.js)"/g;

/**
 * The frame has no origin, so it cannot load the site's files. The page sends it one message instead, with the texts of
 * the worker's scripts, the name of the main one, and a port for all later messages.
 *
 * - `quoted` makes a blob URL for a script, and returns it in quotes. It first replaces the path of each imported chunk
 *   by that chunk's URL.
 * - The worker imports the main script, and then posts `null` to say that it is ready. Until then, the page's messages
 *   wait in the port.
 * - The frame answers a ping itself, so the answer comes even while the worker is busy.
 */
export const FRAME_SCRIPT = `
onmessage = ({ data: { main, scripts }, ports: [port] }) => {
  onmessage = null;
  const urls = {};
  const blobOf = (text) => URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
  const quoted = (name) =>
    (urls[name] ??= JSON.stringify(blobOf(scripts[name].replace(${CHUNK_IMPORT}, (_, chunk) => quoted(chunk)))));
  const worker = new Worker(blobOf('import(' + quoted(main) + ').then(() => postMessage(null), reportError)'));
  worker.onerror = ({ message }) => port.postMessage({ error: message ?? 'the worker cannot start' });
  worker.onmessage = () => {
    worker.onmessage = ({ data }) => port.postMessage({ data });
    port.onmessage = ({ data }) => (data === 'ping' ? port.postMessage('pong') : worker.postMessage(data.data));
  };
};`;
