/** The words under a line of the map's list, on screen and on paper. */

import { literal } from '../../analysis/wording/marks.ts'
import { distinctTimes, shortTime } from '../../analysis/wording/numbers.ts'
import { untoldWrong } from '../../what-if/results/window-list.ts'
import type { MapWindow } from '../../what-if/results/windows.ts'

export function describeWindow({ point: { machine, message }, fromNs, toNs }: MapWindow): string {
  return message
    ? `${message.label}, ${machine} to ${message.receiver}, at ${shortTime(fromNs)}`
    : `${machine}, from ${distinctTimes(fromNs, toNs).join(' to ')}`
}

const asSentence = (words: string): string => (/[.?!]$/.test(words) ? words : `${words}.`)

/** What stands under the chosen line: its case, and the fact behind its result if nothing else tells that. */
export function textOf({ outcome }: MapWindow): string {
  const { title, text, evidence, case: id } = outcome
  // Without a case, the line's heading already says what is wrong.
  if (untoldWrong(outcome))
    return id === null
      ? literal(asSentence(title))
      : `**${literal(asSentence(evidence))}**\n\n${asSentence(title)} ${text}`
  if (outcome.heading) return ''
  const written = id === null ? [] : [`**${asSentence(title)}** ${text}`]
  return [...written, ...(evidence ? [literal(asSentence(evidence))] : [])].join('\n\n')
}
