/** Builds a slide's prose from rendered Markdown. The browser never parses it, so it can't run anything. */
import { address } from "../core/connection.js";

const TAGS = new Set(
  "p h3 ul ol li em strong code pre br img blockquote table thead tbody tr th td".split(" "),
);
const ATTRIBUTES = ["start", "value", "alt", "data-align"];
/** All that the server escapes. @type {Record<string, string>} */
const ENTITIES = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#34;": '"', "&#39;": "'", "&amp;": "&" };

/** @param {string} text */
const plain = (text) => text.replace(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? entity);

/**
 * Replace an element's children. Other tags, such as links, leave only their text.
 * @param {HTMLElement} root @param {string} html @param {string[]} [more] further tags and attributes to keep
 */
export function writeProse(root, html, more = []) {
  root.replaceChildren();
  let parent = root;
  for (const [, slash, written, attributes, text] of html.matchAll(/<(\/?)(\w+)([^>]*)>|([^<]+)/g)) {
    const tag = /^h\d$/.test(written) && !more.includes(written) ? "h3" : written;
    if (text !== undefined) parent.append(plain(text));
    else if (slash)
      parent = parent !== root && parent.localName === tag ? (parent.parentElement ?? root) : parent;
    else if (TAGS.has(tag) || more.includes(tag)) {
      const element = parent.appendChild(document.createElement(tag));
      for (const [, name, , value = ""] of attributes.matchAll(/([\w-]+)(?:=(["'])(.*?)\2)?/gs))
        if (ATTRIBUTES.includes(name) || more.includes(name)) element.setAttribute(name, plain(value));
        else if (name === "src" && value.startsWith("images/")) element.setAttribute(name, address(value));
        else if (name === "src" && /^(data:image|\/static|\/manual)\//.test(value))
          element.setAttribute(name, value);
      if (!["br", "img", "input"].includes(tag)) parent = element;
    }
  }
}
