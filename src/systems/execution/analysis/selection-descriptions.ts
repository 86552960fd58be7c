/** Describes the records of host selection. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'

const runs = (programs: number) =>
  programs === 0 ? 'none runs' : programs === 1 ? 'one runs' : `${programs} run`

export const selectionDescriptions = {
  hostOffered: ({ who, load, program }) =>
    `${who} is **${program > 0 ? 'willing' : 'not willing'}** to take program ${program > 0 ? program : -program}; ${runs(load)} there.`,
  hostChosen: ({ trace, who, manager }) =>
    `${who} **chooses ${manager < 0 ? 'no machine' : processName(trace, manager)}**.`,
  programStarted: ({ who, program, load }) =>
    `${who} **takes program ${program}**; ${runs(load)} there ${load === 0 ? 'yet' : 'already'}.`,
  programEnded: ({ who, program, load }) =>
    `program ${program} **ends** at ${who}; ${runs(load)} there ${load === 0 ? 'any more' : 'still'}.`,
} satisfies Descriptions
