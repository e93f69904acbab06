/** A stand-in for a client of real servers. */
import { randomUUID } from 'node:crypto';
import type { Json } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import type { RealClient } from './real-clients.ts';

/** A client whose calls end when the test says so. */
export class ManualClient implements RealClient {
  readonly id = `s1/${randomUUID()}`;
  readonly calls: Operation[] = [];
  isClosed = false;
  end: (output: Json | undefined) => void = () => {};

  call(operation: Operation): Promise<Json | undefined> {
    if (this.isClosed) return Promise.resolve(undefined);
    this.calls.push(operation);
    return new Promise((resolve) => {
      this.end = resolve;
    });
  }

  close(): void {
    this.isClosed = true;
    this.end(undefined);
  }
}
