// The colour of each message type. A colour depends only on the type's name, so a type looks the
// same in every part and in every run.

// These colours have a medium lightness, and are visible on both a light and a dark background.
// Purple is missing because it marks the followed value.
const BLUE = "#2f6fed";
const SKY = "#2ba3d4";
const TEAL = "#0f9484";
const GREEN = "#3aa635";
const OLIVE = "#7f7f1c";
const GOLD = "#c29200";
const ORANGE = "#e8701a";
const PINK = "#e560a8";
const BROWN = "#9c6644";
const GREY = "#7d8590";
const RED = "#e0313f";

/** The types that the built-in solutions send. Types that can occur in one run never share. */
const COLOUR_BY_TYPE = new Map([
  // The key-value services
  ["read", SKY],
  ["read_ok", TEAL],
  ["write", BROWN],
  ["write_ok", OLIVE],
  ["cas", ORANGE],
  ["cas_ok", GREEN],
  ["error", RED],
  // The gossip engine
  ["batch", BLUE],
  ["sync", PINK],
  // Raft
  ["append_entries", BLUE],
  ["appended", TEAL],
  ["request_vote", GOLD],
  ["vote", PINK],
]);

/** The colours of any other request and of its reply. */
const OTHER_PAIRS = [
  [BLUE, GOLD],
  [PINK, GREY],
  [ORANGE, TEAL],
  [SKY, BROWN],
  [OLIVE, GREEN],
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
