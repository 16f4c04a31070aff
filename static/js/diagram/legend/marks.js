/** The meaning of each mark on the diagram. Help draws them all, and `legend.js` explains each when it first decides something. */

/** Each mark's CSS selector and explanation. Of several new marks, the earlier one is explained first. */
export const MARKS = Object.entries({
  ".node.old": "Hollow crown: a leader that doesn’t know it’s been replaced.",
  ".node.paused": "Stripes: the node is paused.",
  ".node.loose": "Hollow circle: no write waits for this node.",
  ".errant": "Errant: the leader doesn’t have this transaction.",
  ".cell.lost": "Red entry: the client was told OK, but the write is lost.",
  ".node .term.usual": "Term: the number of the latest election that this node knows of.",
  ".cell.noop": "Empty entry: a new leader begins with one. It holds no write.",
  ".cell.received": "Dashed outline: only in memory.",
  ".cell.flushed:not(.recycled)": "Solid outline: on disk.",
  ".cell .tick": "Tick: committed.",
  ".cell.unreadable": "Striped entry: readers can’t see it yet.",
  ".watermark": "Green line: the high watermark. Readers see only what’s before it.",
  ".link.given.copies .box": "Dot: this node has the write, but the leader doesn’t know yet.",
  ".link.counted.copies .box": "Green box: the leader knows that this node has the write.",
  ".link.counted.votes .box": "Diamond: this node’s vote, with the letter of its choice.",
  ".ring": "Ring: the election timer. Each heartbeat refills it.",
  ".flow": "Flowing dots: traffic. The closer they are, the more there is.",
  ".level.writes": "Orange fill: the writes that this node serves each second.",
  ".level.reads": "Blue fill: the reads that this node serves each second.",
  ".tray": "Squares: requests waiting in the queue.",
  ".key-tag": "Key: a retry has the same one, so the leader doesn’t write it twice.",
  ".bar-meter.lease": "Leader key: it runs out unless the leader’s agent renews it.",
  ".helper.agent": "Agent: it renews the leader key, or takes it once it’s free.",
  ".bar-meter.watchdog": "Watchdog: it resets a frozen leader before its key runs out.",
  ".bar-meter.disk": "Disk: it fills with the entries that the log still keeps.",
  ".stretch.snapshot": "Snapshot: the node got a copy of the data instead of these entries.",
  ".stretch.old-end": "Recycled: these entries have left the log, but their data is still there.",
  ".halted": "Stop sign: replication has stopped, and won’t resume by itself.",
  ".firewall": "Brick wall: a firewall blocks this link.",
  ".inside": "Opened entry: the statement, row or bytes that the log carries for a write.",
  ".search-index": "Search index: a copy that can’t lead. “≠ A”: it disagrees with the leader.",
  ".helper.slot": "Bookmark: a slot. The node keeps its log until the index has read it.",
  ".value-card": "Card: the value that this node has.",
  ".message.more": "“+3”: the message carries 3 more entries.",
});

/** The marks that need no tip, because their labels say what they are. Only Help lists them. */
export const PLAIN_MARKS = Object.entries({
  ".node.leader": "Crown: the leader. Orange is for the leader and for writes.",
  ".node.follower.up": "Blue is for followers and for reads.",
  ".node.candidate": "Purple is for candidates and elections.",
  ".node.dead": "Cross: a dead node, or a lost message.",
  ".read-value": "Small card: the value that this node’s readers see.",
  ".cell.subject": "Filled entry: the newest write. It looks the same while it travels.",
  ".held-chip.found": "Round blue chip: what a read found. A blue ring marks the entry that set it.",
  ".answer": "OK beside an entry: this node told the client that the write is done.",
  ".confirmation.counted": "Letter beside the leader’s entry: that follower has confirmed it.",
  ".stack-row.survived": "Green row: the client was told OK, the leader died, and the new one has the write.",
  ".unsent":
    "Entry on the wire: a copy that the leader hasn’t sent yet. If the leader dies first, the copy never leaves.",
  ".message.in-vain": "Hollow, dashed message: it’s on its way to a dead node, which won’t get it.",
  ".link.broken .slashes": "Two slashes: a cut link.",
  ".person": "Face: a client in a lesson. It shows how their last request went.",
});

/** Return whether a mark is drawn: unused figures are kept hidden, and pages hide what they don't explain. @param {Element} element */
export const isDrawn = (element) =>
  element.closest('[display="none"]') === null && element.getClientRects().length > 0;

/** Explain the marks on some figures. @param {Element[]} figures */
export const meaningsOf = (figures) =>
  MARKS.filter(([selector]) =>
    figures.some((figure) =>
      [figure, ...figure.querySelectorAll(selector)].some((each) => each.matches(selector) && isDrawn(each)),
    ),
  ).map(([, words]) => words);
