/** The kinds of fault that Check leaves out, about which a clean result says nothing. */
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { either } from '../../../simulation/trace/calls.ts'

/** The common faults, each with the names under which a scenario may tolerate it. */
const COMMON_FAULTS: Readonly<Record<string, readonly string[]>> = {
  'lost messages': ['lose'],
  duplicates: ['duplicate'],
  delays: ['delay', 'hold'],
  partitions: ['cut', 'isolate', 'disconnect'],
  crashes: ['crash', 'halt', 'reboot'],
  pauses: ['pause', 'stall'],
}

export const notTolerated = ({ tolerates = [] }: ScenarioDocument): string[] =>
  Object.entries(COMMON_FAULTS).flatMap(([words, names]) =>
    tolerates.some(({ fault }) => names.includes(fault)) ? [] : words,
  )

export const faultsNotTriedSentence = (faults: readonly string[]): string =>
  faults.length > 0 ? `Check did not try ${either(faults)}.` : ''
