/**
 * The network as a scenario controls it: with server names and partitions. The trace records every change.
 *
 * The hash of a run includes these texts, so they must not change. `report/world-text.ts` rewords them for users.
 */

import type { ServerId } from '../../skeleton/contract/index.ts';
import type { Cluster } from '../sim/cluster.ts';
import type { Hold } from '../sim/network.ts';
import { runAs } from './past-failures.ts';
import type { HeldMessages, MessageFilter, NetworkControl } from './scenario.ts';

export function controlOf(cluster: Cluster): NetworkControl {
  const { network, machines } = cluster;
  const setLinksOf = (server: ServerId, { cut }: { readonly cut: boolean }): void => {
    const place = cluster.place(server);
    for (const { index } of machines) {
      network.setCut(place, index, cut);
      network.setCut(index, place, cut);
    }
  };
  const recordLinks = (text: string): void => {
    cluster.record(text, { type: 'links', cut: network.cutLinks() });
  };
  return {
    weather(change) {
      const weather = { ...network.weather, ...change };
      network.weather = weather;
      const text = `the weather changes: ${JSON.stringify(change)}`;
      cluster.record(text, { type: 'weather', weather });
    },
    linkWeather(from, to, change) {
      const weather = network.setLinkWeather(cluster.place(from), cluster.place(to), change);
      const text = `the weather from ${from} to ${to} changes: ${JSON.stringify(change)}`;
      cluster.record(text, { type: 'weather', link: [from, to], weather });
    },
    cut(from, to) {
      network.setCut(cluster.place(from), cluster.place(to), true);
      recordLinks(`${to} no longer hears ${from}`);
    },
    mend(from, to) {
      network.setCut(cluster.place(from), cluster.place(to), false);
      recordLinks(`${to} hears ${from} again`);
    },
    isolate(server) {
      setLinksOf(server, { cut: true });
      recordLinks(`${server} is cut off from all others`);
    },
    rejoin(server) {
      setLinksOf(server, { cut: false });
      recordLinks(`${server} is linked with all others again`);
    },
    partition(...groups) {
      partition(cluster, groups);
      recordLinks(
        `only these hear each other: ${groups.map((group) => group.join(' ')).join(' | ')}`,
      );
    },
    heal() {
      network.heal();
      recordLinks('all servers hear each other');
    },
    linked: (from, to) => !network.isCut(cluster.place(from), cluster.place(to)),
    lose: (which) => network.lose(ofScenario(which)),
    hold: (which) => heldBy(cluster, network.hold(ofScenario(which))),
  };
}

/** Wraps a filter, so that an error in it counts as the scenario's, and not as a bug in the kit. */
function ofScenario(which: MessageFilter): MessageFilter {
  return (message) => runAs('scenario', () => which(message));
}

function partition(cluster: Cluster, groups: readonly (readonly ServerId[])[]): void {
  for (const from of cluster.machines) {
    const group = groups.find((servers) => servers.includes(from.id));
    for (const to of cluster.machines) {
      const isInSameGroup = group?.includes(to.id) ?? false;
      cluster.network.setCut(from.index, to.index, !isInSameGroup);
    }
  }
}

function heldBy(cluster: Cluster, hold: Hold): HeldMessages {
  return {
    get messages() {
      return hold.letters.map(({ message }) => message);
    },
    deliver(message, copy = false) {
      if (copy) cluster.traffic.duplicated++;
      cluster.deliver(hold.take(message, copy));
    },
    release() {
      cluster.record(`${hold.letters.length} messages that were held go on`);
      cluster.endHold(hold, true);
    },
    drop() {
      cluster.record(`${hold.letters.length} messages that were held are lost`);
      cluster.endHold(hold, false);
    },
  };
}
