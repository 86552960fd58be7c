import type { ProcessState } from '../trace/fields.ts'
import type { Checker } from '../trace/fold.ts'
import type { EntityId } from '../trace/record.ts'

/**
 * The states that a process may enter from each state, besides `dead`. Any live process may also be suspended or frozen,
 * and resumes in the state that its kernel has reached meanwhile. A migrated copy begins frozen.
 */
const NEXT: Readonly<Record<ProcessState, readonly ProcessState[]>> = {
  none: ['ready', 'frozen'],
  ready: ['running'],
  running: [
    'ready',
    'receiving',
    'awaiting-reply',
    'delaying',
    'get-reply',
    'moving',
    'on-disk',
    'blocked',
  ],
  receiving: ['ready'],
  'awaiting-reply': ['ready'],
  delaying: ['ready'],
  'get-reply': ['ready'],
  moving: ['ready'],
  frozen: ['ready', 'running', 'receiving', 'awaiting-reply', 'delaying'],
  suspended: [
    'ready',
    'running',
    'receiving',
    'awaiting-reply',
    'delaying',
    'get-reply',
    'moving',
    'on-disk',
    'blocked',
  ],
  dead: [],
  blocked: ['ready'],
  'on-disk': ['ready'],
}

function mayBeStopped(from: ProcessState, to: ProcessState): boolean {
  const stops = to === 'suspended' || to === 'frozen'
  return stops && from !== to && from !== 'none' && from !== 'dead'
}

export const legalStates: Checker = {
  id: 'legal-states',
  label: 'valid state transitions',
  says: 'A process is in one state at a time, and changes its state only as the documentation allows.',
  start(context, verdict) {
    const states = new Map<EntityId, ProcessState>()
    context.on('change:state', ({ entity, before, after, index }) => {
      verdict.exercised()
      const known = states.get(entity) ?? 'none'
      states.set(entity, after)
      if (before !== known)
        verdict.broken(
          `${context.nameOf(entity)} left the state ${before} while it was ${known}.`,
          index,
        )
      const isLegal =
        after === 'dead'
          ? before !== 'dead'
          : NEXT[before]?.includes(after) || mayBeStopped(before, after)
      if (!isLegal)
        verdict.broken(`${context.nameOf(entity)} went from ${before} to ${after}.`, index)
    })
  },
}
