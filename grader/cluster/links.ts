/**
 * The network between real servers: a TCP connection for each direction.
 *
 * A message that cannot be sent now is lost, as Raft expects.
 */
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Message, ServerId } from '../../skeleton/contract/index.ts';
import type { Packet } from '../../skeleton/contract/service.ts';
import { FrameReader, frameOf } from '../process/frames.ts';

/** A message of a Raft, or a packet of a service or a client, on its way to another process. */
export type LinkParcel =
  /** `sentAt` is the time of the step that sent it, see `RecordedInput.at`. */
  { readonly message: Message; readonly sentAt: number } | { readonly packet: Packet };

/** The maximum size of a parcel in bytes. A snapshot is one parcel, and Node.js has no longer strings. */
const PARCEL_MAX = 536_870_888;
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
  constructor(token: string, receive: (parcel: LinkParcel) => void) {
    this.#token = token;
    this.listener = createServer({ noDelay: true }, (socket) => {
      const reader = new FrameReader(token, PARCEL_MAX);
      socket.on('error', () => {});
      socket.on('data', (data) => {
        for (const parcel of parcelsIn(reader, data, socket)) receive(parcel);
      });
    });
  }

  send(to: ServerId, parcel: LinkParcel): void {
    const port = this.ports.get(to);
    if (port === undefined || this.cut.includes(to)) return;
    const socket = this.#sockets.get(to) ?? this.#connect(to, port);
    const write = (): void => {
      if (socket.writableLength < WAITING_MAX) socket.write(frameOf(this.#token, parcel));
    };
    // A leader may send a whole snapshot with each entry to a server that is down. That must cost nothing.
    if (socket.connecting) socket.once('connect', write);
    else write();
  }

  /** Opens a connection. If it breaks, the next `send` reconnects. */
  #connect(to: ServerId, port: number): Socket {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true });
    this.#sockets.set(to, socket.setMaxListeners(0));
    socket.on('error', () => {});
    socket.on('close', () => this.#sockets.delete(to));
    return socket;
  }
}

function parcelsIn(reader: FrameReader, data: Buffer, socket: Socket): readonly LinkParcel[] {
  try {
    return reader.read(data) as readonly LinkParcel[];
  } catch {
    socket.destroy();
    return [];
  }
}
