/** The colours by which a picture tells the work of one workstation from that of another. */

import { cached } from '../../base/cached.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import { OWNER_TONES, type Tone } from '../../simulation/trace/tones.ts'
import type { LessonModel } from './model.ts'

const workstationsIn = cached(({ hosts }: RunSetup) =>
  hosts.filter(({ role }) => role === 'workstation').map(({ name }) => name),
)

/** The first workstation's work is dark, as all work is when nobody shares the system. */
export function ownerTone(setup: RunSetup, workstation: string): Tone {
  const place = workstationsIn(setup).indexOf(workstation)
  return OWNER_TONES[(place - 1) % OWNER_TONES.length] ?? 'strong'
}

/** Whether the model has the jobs of several workstations, each in its colour. The chart of one command has not. */
export const hasOwners = ({ processGroups, whole }: LessonModel): boolean =>
  !whole && processGroups.some(({ tone = 'group' }) => isOwnerTone(tone))

/** Whether the model has the work of all users of a busy system, unlike the chart of one command. */
export const hasAllUsers = ({ setup, whole }: LessonModel): boolean => !!setup.otherUsers && !whole

export const isOwnerTone = (tone: Tone): boolean =>
  tone === 'strong' || OWNER_TONES.some((each) => each === tone)
