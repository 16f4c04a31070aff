/** Return a text's length and FNV-1a hash, or null for no text. Plain http has no `crypto.subtle`. @param {string | undefined} text */
export function digestOf(text) {
  if (text === undefined) return null;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return `${text.length}-${(hash >>> 0).toString(36)}`;
}
