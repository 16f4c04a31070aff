/** The shapes that skins share. A skin shows a run in the terms of the system that it imitates. */

/** How far a node has come in its log, by one measure. */
interface LogPosition {
  name: string;
  /** The name where there's little space. */
  short?: string;
  /** The last entry that it covers. */
  index: number;
  /** The system's own notation, if it isn't just the index. */
  value?: string;
  /** True for the position up to which readers can see the log. */
  isReadable?: boolean;
}

/** A follower's connection to another follower, which it copies. */
interface Cascade {
  upstream: string;
  isConnected: boolean;
}

/** The room that a node's log takes, in megabytes. */
interface DiskUse {
  used: number;
  /** 0 if there's no limit. */
  size: number;
}

/** The output of a system's own status command. */
interface StatusView {
  title: string;
  heads: string[];
  rows: (string | number)[][];
  note?: string;
}

/** The facts that the diagram needs about a family, even in the textbook. */
interface Capabilities {
  /** True if a side of a split network needs a majority to go on. */
  needsMajority?: boolean;
  /** True if all nodes lead or none does, and they keep values with timestamps instead of logs. */
  hasEquals?: boolean;
  /** True if followers ask for entries. Under a preset, logs then count from 0 and have a high watermark. */
  fetches?: boolean;
  /** The setting that says when a follower counts as having an entry, if it isn't `level`. */
  followerLevelSetting?: string;
  /** Return how full a node's disk is, if that can matter. */
  disk?(state: ClusterState, node: string): DiskUse | null;
  actorActions?(state: ClusterState, actor: string): Action[];
  /** Return the path from an actor that's neither node nor client to one that is; null if that isn't drawn. */
  actorPath?(
    state: ClusterState,
    layout: import("../layout/layout.js").Layout,
    actor: string,
    end: string,
  ): Point[] | null;
  /** Return the actions that the search index needs. */
  actorRepairs?(state: ClusterState): Action[];
}

/** How the page draws and labels a family. All but its capabilities apply only under a preset. */
interface Dialect extends Capabilities {
  /** True if a run can have a search index. */
  feedsIndex?: boolean;
  /** The most positions that a node has. */
  positionCount: number;
  /** True if committed entries get a tick, and the logs show the leader's `match` and `next`. */
  showsCommits?: boolean;
  /** True if a person has to rewind a node and point it at a new leader. */
  isRepairedByHand?: boolean;
  /** True if a dead leader can be rewound before it restarts. */
  rewindsOffline?: boolean;
  /** The place of a flushed entry, if it isn't on disk. */
  flushed?: string;
  /** The features that the page hides: compare-and-set, or a count of confirmations that polling real servers can't see. */
  lacks?: ("cas" | "polled-confirmations")[];
  /** Return what actions do here, by their kind. A write can only be cancelled if there's a `cancel`. */
  actions(state: ClusterState): Record<string, string | undefined>;
  logName(state: ClusterState, node: string): string;
  /** Return the words below a running node's role. */
  status(state: ClusterState, node: string): string;
  /** Return whether a write may have to wait for this follower. */
  isAwaited(state: ClusterState, node: string): boolean;
  isConnected(state: ClusterState, leader: string, node: string): boolean;
  positions(state: ClusterState, node: string): LogPosition[];
  cascade?(state: ClusterState, node: string): Cascade | null;
  view(state: ClusterState): StatusView;
}

interface Skin extends Dialect {
  /** Return a node's actions, given those of the textbook cluster. */
  nodeActions(state: ClusterState, node: string, usual: Action[]): Action[];
  cancelActions(state: ClusterState, client?: string): Action[];
}
