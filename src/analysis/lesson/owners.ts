/** The colours by which a picture tells the work of one workstation from that of another. */

import type { RunSetup } from '../../trace/setup.ts'
import { OWNER_TONES, type Tone } from '../../trace/tones.ts'
import type { LessonModel } from './model.ts'

/** The first workstation's work is dark, as all work is when nobody shares the system. */
export function ownerTone({ hosts }: RunSetup, workstation: string): Tone {
  const place = hosts
    .filter(({ role }) => role === 'workstation')
    .findIndex(({ name }) => name === workstation)
  return OWNER_TONES[(place - 1) % OWNER_TONES.length] ?? 'strong'
}

/** Whether the jobs have the colours of their workstations. */
export const hasOwners = ({ processGroups }: LessonModel): boolean =>
  processGroups.some(({ tone = 'group' }) => isOwnerTone(tone))

export const isOwnerTone = (tone: Tone): boolean =>
  tone === 'strong' || OWNER_TONES.some((each) => each === tone)
