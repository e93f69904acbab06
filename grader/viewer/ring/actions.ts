/**
 * The types for the menus of the ring, the picture of a cluster at one moment. The page that shows the ring decides
 * what the menus offer.
 */
import type { Message, ServerId } from '../../../skeleton/contract/index.ts';

/** One item of a menu. */
export interface RingAction {
  readonly name: string;
  /** False if it cannot be done now. A menu leaves it out, and a row of buttons disables it. */
  readonly isPossible?: boolean;
  run(): void;
}

/** Identifies one message among all messages of its run. */
export interface ClickedMessage {
  readonly message: Message;
  /** The number of the event that sent it. */
  readonly sentAt: number;
  /** Its position among that event's messages with the same type and receiver, from 1. */
  readonly nth: number;
}

export function isSameMessage(one: ClickedMessage, other: ClickedMessage): boolean {
  const { type, to } = one.message;
  return (
    one.sentAt === other.sentAt &&
    one.nth === other.nth &&
    type === other.message.type &&
    to === other.message.to
  );
}

/** The menu items for a server, a message and the client. A thing without a possible item cannot be clicked. */
export interface RingActions {
  server?(server: ServerId): readonly RingAction[];
  message?(clicked: ClickedMessage): readonly RingAction[];
  client?(): readonly RingAction[];
  /** Called when a menu opens. The function that it returns is called when the menu closes. */
  whileOpen?(): () => void;
}
