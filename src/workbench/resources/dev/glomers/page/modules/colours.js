// The colour of each message type. A colour depends only on the type's name, so a type looks the
// same in every part and in every run.

// These colours have a medium lightness, and are visible on both a light and a dark background.
// Purple is missing because it marks the followed value.
const BLUE = "#2f6fed";
const CYAN = "#12a9bd";
const GREEN = "#3aa635";
const GOLD = "#c29a00";
const ORANGE = "#ee6c1a";
const PINK = "#e560b8";
const BROWN = "#96603c";
const GREY = "#7d8590";
const RED = "#d92b45";

/** The types that the built-in solutions send. Types that occur together differ in colour. */
const COLOUR_BY_TYPE = new Map([
  // The key-value services
  ["read", GREY],
  ["read_ok", CYAN],
  ["write", BLUE],
  ["write_ok", PINK],
  ["cas", GOLD],
  ["cas_ok", GREEN],
  ["error", RED],
  // The textbook solutions
  ["gossip", BLUE],
  ["gossip_ok", GOLD],
  ["replicate", BLUE],
  ["replicate_ok", GOLD],
  ["send", BLUE],
  ["send_ok", GOLD],
  ["poll", ORANGE],
  ["poll_ok", CYAN],
  ["commit_offsets", PINK],
  ["commit_offsets_ok", GREEN],
  ["list_committed_offsets", BROWN],
  ["list_committed_offsets_ok", GREY],
  // The gossip engine
  ["batch", BLUE],
  ["sync", PINK],
  // Raft
  ["append_entries", BLUE],
  ["appended", GREEN],
  ["request_vote", GOLD],
  ["vote", PINK],
]);

/** The colours of any other request and of its reply. */
const OTHER_PAIRS = [
  [BLUE, GOLD],
  [PINK, GREEN],
  [ORANGE, CYAN],
  [BROWN, GREY],
];

/**
 * Returns the CSS colour of a message type. The colour of an unknown type is chosen by a hash of
 * its name, so two unknown types may share a colour, but a request and its `_ok` reply never do.
 *
 * @param {string} type
 * @returns {string}
 */
export function colourOfType(type) {
  const known = COLOUR_BY_TYPE.get(type);
  if (known) {
    return known;
  }
  const requestType = type.replace(/_ok$/, "");
  let hash = 0;
  for (const character of requestType) {
    hash = (hash * 31 + character.charCodeAt(0)) % 65521;
  }
  const [request, reply] = OTHER_PAIRS[hash % OTHER_PAIRS.length];
  return type === requestType ? request : reply;
}
