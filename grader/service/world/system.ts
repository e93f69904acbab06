/** The servers, clients, links and log of a run, and the meaning of each action. Time does not pass here. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import type { Operation } from '../../../skeleton/contract/service.ts';
import type { LogChangeEvent, SurroundingsEvent } from '../event.ts';
import { IdealLayer } from '../log/ideal-layer.ts';
import type { LayerParts, LogLayer } from '../log/layer.ts';
import { RaftLayer } from '../log/raft-layer.ts';
import type { CallRecord, ServiceOptions } from '../scenario.ts';
import type { LinkAction, LogAction, NodeAction, PacketAction, ServiceRun } from '../schedule.ts';
import { ClientNode } from './client-node.ts';
import { EventLog } from './event-log.ts';
import { NodeLinks } from './links.ts';
import type { NodeParts, SimulatedNode } from './node.ts';
import { Packets } from './packets.ts';
import { ServerNode } from './server-node.ts';

export class ServiceSystem implements NodeParts {
  readonly run: ServiceRun;
  readonly options: ServiceOptions;
  readonly eventLog: EventLog;
  readonly links: NodeLinks;
  readonly packets: Packets;
  readonly log: LogLayer;
  readonly nodes = new Map<string, SimulatedNode>();
  readonly servers: readonly ServerNode[];
  readonly clients: ClientNode[] = [];
  readonly calls: CallRecord[] = [];
  /** The highest index that any server has committed. */
  committed = 0;
  /** The number of terms that have had a leader. */
  elections = 0;
  #lastLedTerm = 0;

  /** @param take - Takes the actions that the log chooses itself. */
  constructor(run: ServiceRun, options: ServiceOptions, take: LayerParts['take']) {
    this.run = run;
    this.options = options;
    this.eventLog = new EventLog(run, options);
    this.links = new NodeLinks(run.servers);
    this.packets = new Packets(this.eventLog, this.links);
    const parts: LayerParts = {
      run,
      clock: this.eventLog,
      isCut: (from, to) => this.isCut(from, to),
      output: (server, output) => this.server(server).host.enqueue(output),
      changed: (server, cause) => this.#logChanged(server, cause),
      take,
    };
    const { raft } = options;
    this.log = raft === undefined ? new IdealLayer(parts) : new RaftLayer(parts, raft, options);
    this.servers = run.servers.map((id) => {
      const server = new ServerNode(id, this);
      this.nodes.set(id, server);
      return server;
    });
  }

  server(id: ServerId): ServerNode {
    const server = this.servers[this.run.servers.indexOf(id)];
    if (server === undefined) throw new Error(`the run has no server ${id}`);
    return server;
  }

  isCut(from: string, to: string): boolean {
    return this.links.stateOf(from, to) === 'cut';
  }

  /** Gives the services the outputs of their logs. A service can cause new ones only for itself. */
  drain(): void {
    for (const server of this.servers) server.drain();
  }

  /** Returns false, and does nothing, if the action is not possible. */
  perform(action: NodeAction | PacketAction | LinkAction | LogAction): boolean {
    switch (action.does) {
      case 'deliver':
      case 'drop':
        return this.#carry(action);
      case 'call':
        return this.#call(action.client, action.operation);
      case 'timeout':
      case 'crash': {
        const node = this.nodes.get(action.node);
        if (node === undefined || !node.isUp) return false;
        if (action.does === 'crash') node.crash();
        else if (node.hasTimer) node.timeout();
        else return false;
        return true;
      }
      case 'restart': {
        const server = this.server(action.server);
        if (server.isUp) server.crash();
        server.start();
        return true;
      }
      case 'pause':
      case 'resume': {
        const { does, server: id } = action;
        const server = this.server(id);
        const shouldPause = does === 'pause';
        if (server.isPaused === shouldPause) return false;
        server.isPaused = shouldPause;
        this.announce({ does, server: id });
        return true;
      }
      case 'process': {
        const server = this.server(action.server);
        return server.isUp && server.host.process();
      }
      case 'link':
      case 'partition':
      case 'mend':
        this.links.change(action);
        this.log.linksChanged();
        this.announce(action);
        return true;
      default:
        return this.log.take(action);
    }
  }

  /** Adds the event for a change of the surroundings. */
  announce(action: SurroundingsEvent['action']): void {
    const { eventLog } = this;
    const n = eventLog.nextNumber();
    if (!eventLog.isRecording) return;
    const ids = [...this.servers, ...this.clients.filter(({ isUp }) => isUp)].map(({ id }) => id);
    eventLog.add({ kind: 'world', n, at: eventLog.at, action, cut: this.links.cutAmong(ids) });
  }

  /** Delivers or drops a packet. One that has arrived can be delivered again, but no longer dropped. */
  #carry({ does, packet: origin }: PacketAction): boolean {
    const parcel = this.packets.find(origin);
    const receiver = this.nodes.get(origin.to);
    if (parcel === undefined || receiver === undefined || parcel.fate === 'lost') return false;
    const isCut = this.isCut(origin.from, origin.to);
    if (does === 'drop') {
      if (parcel.fate !== 'flying') return false;
      const otherwise = receiver.isUp ? 'network' : 'down';
      this.packets.lose(parcel, isCut ? 'partition' : otherwise);
      return true;
    }
    if (isCut || !receiver.isUp) return false;
    parcel.fate = 'arrived';
    receiver.receive(parcel);
    return true;
  }

  #call(id: string, operation: Operation): boolean {
    const client = this.nodes.get(id) ?? this.#newClient(id);
    if (!(client instanceof ClientNode) || !client.isUp || client.open !== null) return false;
    client.call(operation, this.calls);
    return true;
  }

  #newClient(id: string): ClientNode {
    const client = new ClientNode(id, this);
    this.nodes.set(id, client);
    this.clients.push(client);
    client.start();
    return client;
  }

  #logChanged(node: ServerId, cause: LogChangeEvent['cause']): void {
    const { role, currentTerm, commitIndex } = this.server(node).status;
    this.committed = Math.max(this.committed, commitIndex);
    if (role === 'leader' && currentTerm > this.#lastLedTerm) {
      this.#lastLedTerm = currentTerm;
      this.elections++;
    }
    const { eventLog } = this;
    const n = eventLog.nextNumber();
    if (!eventLog.isRecording) return;
    eventLog.add({ kind: 'log', n, at: eventLog.at, node, cause, state: this.log.stateOf(node) });
  }
}
