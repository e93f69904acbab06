/**
 * The network between real servers: a TCP connection for each direction.
 *
 * A message that cannot be sent now is lost, as Raft expects.
 */
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import { FrameReader, frameOf } from '../process/frames.ts';

/** A message on its way to another process. */
export interface Packet {
  readonly message: Message;
  /** The time of the step that sent it, see `RecordedInput.at`. */
  readonly sentAt: number;
  /** See `Reads.roundOf`. */
  readonly round: number;
}

/** The maximum number of bytes to buffer for a slow receiver. */
const WAITING_MAX = 16_000_000;

export class Links {
  /** Accepts the connections of the other servers. */
  readonly listener: Server;
  ports: ReadonlyMap<ServerId, number> = new Map();
  /** The servers that get no messages from this one: a partition. */
  cut: readonly ServerId[] = [];
  readonly #token: string;
  readonly #sockets = new Map<ServerId, Socket>();

  /** @param token - The secret of the cluster. Connections without it are closed. */
  constructor(token: string, receive: (packet: Packet) => void) {
    this.#token = token;
    this.listener = createServer({ noDelay: true }, (socket) => {
      const reader = new FrameReader(token);
      socket.on('error', () => {});
      socket.on('data', (data) => {
        for (const packet of packetsIn(reader, data, socket)) receive(packet);
      });
    });
  }

  send(packet: Packet): void {
    const { to } = packet.message;
    const port = this.ports.get(to);
    if (port === undefined || this.cut.includes(to)) return;
    const socket = this.#sockets.get(to) ?? this.#connect(to, port);
    if (socket.writableLength < WAITING_MAX) socket.write(frameOf(this.#token, packet));
  }

  /** Opens a connection. If it breaks, the next `send` reconnects. */
  #connect(to: ServerId, port: number): Socket {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true });
    this.#sockets.set(to, socket);
    socket.on('error', () => {});
    socket.on('close', () => this.#sockets.delete(to));
    return socket;
  }
}

function packetsIn(reader: FrameReader, data: Buffer, socket: Socket): readonly Packet[] {
  try {
    return reader.read(data) as readonly Packet[];
  } catch {
    socket.destroy();
    return [];
  }
}
