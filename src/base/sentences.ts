/** A full stop ends a sentence only before white space, so “0.19 ms” is not split. */
export function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.!?](?:\*\*)?)\s+/)
}
