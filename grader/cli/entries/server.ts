/** The entry point of a real server that runs the labs' key-value store. */
import { kvModel } from '../../../labs/kv.ts';
import { serveKeys } from '../../cluster/server.ts';

await serveKeys(kvModel);
