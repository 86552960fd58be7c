/** The words under a line of the map's list, on screen and on paper. */

import { literal } from '../../../analysis/wording/marks.ts'
import { distinctTimes, shortTime } from '../../../analysis/wording/numbers.ts'
import { type MapLine, sentenceOf } from '../../../many-runs/what-if/results/window-list.ts'
import type { MapWindow } from '../../../many-runs/what-if/results/windows.ts'

export function describeWindow({
  point: { machine, message, unsent },
  fromNs,
  toNs,
}: MapWindow): string {
  if (unsent) return `${machine}, at ${shortTime(fromNs)}, before it sends ${unsent}`
  return message
    ? `${message.label}, ${machine} to ${message.receiver}, at ${shortTime(fromNs)}`
    : `${machine}, from ${distinctTimes(fromNs, toNs).join(' to ')}`
}

const asSentence = (words: string): string => (/[.?!]$/.test(words) ? words : `${words}.`)

/** What stands under the chosen line: its case, and whatever the line's heading does not tell of this window. */
export function textOf(line: MapLine, { outcome } = line.windows[0] as MapWindow): string {
  const { title, text, evidence, heading, result } = outcome
  if (outcome.case === null) {
    const own = new Set([sentenceOf(outcome), heading ? evidence : title, text])
    const untold = [...own].filter(
      (each) => each !== '' && !`${line.heading};`.startsWith(`${each};`),
    )
    return literal(untold.map(asSentence).join(' '))
  }
  if (!evidence) return `**${asSentence(title)}** ${text}`
  const fact = literal(asSentence(evidence))
  // A case may tell of a correct fact, which must not lead in a run that is wrong.
  return result === 'wrong'
    ? `**${fact}**\n\n${asSentence(title)} ${text}`
    : `**${asSentence(title)}** ${text}\n\n${fact}`
}
