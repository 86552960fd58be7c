/** Describes the records of host selection. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

const runs = (programs: number) =>
  programs === 0 ? 'none runs' : programs === 1 ? 'one runs' : `${programs} run`

export const selectionDescriptions = {
  hostOffered: ({ trace, entity, load, program }) =>
    `${processName(trace, entity)} is **${program > 0 ? 'willing' : 'not willing'}** to take program ${program > 0 ? program : -program}; ${runs(load)} there.`,
  hostChosen: ({ trace, entity, manager }) =>
    `${processName(trace, entity)} **chooses ${manager < 0 ? 'no machine' : processName(trace, manager)}**.`,
  programStarted: ({ trace, entity, program, load }) =>
    `${processName(trace, entity)} **takes program ${program}**; ${runs(load)} there ${load === 0 ? 'yet' : 'already'}.`,
  programEnded: ({ trace, entity, program, load }) =>
    `program ${program} **ends** at ${processName(trace, entity)}; ${runs(load)} there ${load === 0 ? 'any more' : 'still'}.`,
} satisfies Descriptions
