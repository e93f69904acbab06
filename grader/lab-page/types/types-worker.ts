/** Answers the editor's questions. It is a worker, because TypeScript takes seconds to start. */
import { RaftLanguageService } from './language-service.ts';
import type { TypesRequest, TypesResponse } from './protocol.ts';

let service: RaftLanguageService | null = null;

addEventListener('message', ({ data }: MessageEvent<TypesRequest>) => {
  if ('libraries' in data) {
    service = new RaftLanguageService(data);
    return;
  }
  let answer: unknown = null;
  try {
    answer = service?.[data.kind](data.question as never) ?? null;
  } catch (error) {
    // TypeScript can fail on half-written code, and still answer the next question.
    console.warn(error);
  }
  postMessage({ id: data.id, answer } satisfies TypesResponse);
});
