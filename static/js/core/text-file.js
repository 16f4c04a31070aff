/** Reads a person's file as the server does: as UTF-8, or as UTF-16 with its byte order mark. */

/** Return a file's text, with U+FFFD for each byte that means nothing. @param {Blob} file @returns {Promise<string>} */
export function looseTextIn(file) {
  const reader = new FileReader(); // Unlike `file.text()`, it follows a byte order mark.
  reader.readAsText(file, "utf-8");
  return new Promise((resolve, reject) => {
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
  });
}

/** Return a file's text, or null if it has another encoding or isn't text. @param {Blob} file */
export async function textIn(file) {
  const text = await looseTextIn(file);
  // A file may have a U+FFFD of its own. One that stands for a bad byte makes the text larger than the file.
  const isDamaged = text.includes("\ufffd") && new Blob([text]).size > file.size;
  return isDamaged || text.includes("\0") ? null : text;
}

/** Return the refusal of a file that `textIn` can't read. @param {File} file */
export const notText = ({ name }) =>
  `${name} isn’t a text file in UTF-8, so nothing was changed. Save the file as UTF-8 plain text: most editors offer that under Save As.`;
