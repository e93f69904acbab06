/** The script of the frame around an isolated worker. It is a text, because the page's security policy has its hash. */

/** The import of a shared part in a built script. */
export const CHUNK_IMPORT = /"\.\/(chunk-\w+\.js)"/g;

/**
 * The frame has no origin, so it cannot load the site's files. It gets their texts and a port, and makes a URL for each
 * text. It answers a ping itself, and passes all other messages on. The port holds them until the worker has started.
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
