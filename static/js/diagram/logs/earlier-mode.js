/** The words that keep a lost write from being blamed on a mode that was chosen after its OK. */

/** Return ` under async` if writes got their OK before the mode was changed, or else nothing. @param {ClusterState} state @param {Operation[]} writes */
export function earlierMode({ run, settings }, writes) {
  const [mode, ...others] = new Set(writes.map(({ ok_under }) => ok_under));
  if (mode === undefined || others.length > 0 || mode === settings.replication) return "";
  return run.words ? " under the earlier settings" : ` under ${mode}`;
}
