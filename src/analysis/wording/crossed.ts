/** Marks a bad result with a cross. Directly before a value, as in “✕ 110”, that would read as a multiplication, so a word stands between. */
export function crossed(words: string, isWrong = false): string {
  if (isWrong) return `✕ wrong: ${words}`.replace('wrong: wrong ', 'wrong ')
  return /^\p{L}/u.test(words) ? `✕ ${words}` : `✕ failed: ${words}`
}
