/** The store as a single server that runs one operation after the other. It is the judge of every reply. */
import type { Operation } from '../../skeleton/contract/service.ts';
import type { ServiceModel } from '../checkers/history.ts';

/** Keys are independent of each other. The state of a key is its value, or `null`. */
export const storeModel: ServiceModel<Operation> = {
  init: null,
  partOf: ({ key }) => key,
  step(state, operation) {
    switch (operation.type) {
      case 'get':
        return { state, output: state };
      case 'put':
        return { state: operation.value, output: null };
      case 'append': {
        const longer = `${state ?? ''}${operation.value}`;
        return { state: longer, output: longer.length };
      }
      case 'cas': {
        const swaps = state === operation.expected;
        return { state: swaps ? operation.value : state, output: swaps };
      }
      case 'delete':
        return { state: null, output: state !== null };
    }
  },
};
