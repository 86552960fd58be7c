import type { EntityId, FieldsOf, FoldContext } from '../../../simulation/checks/api.ts'

export interface ControlAttempt {
  readonly time: number
  timedOut: boolean
}

/** The latest attempt at one control operation, by target process or group. */
export function controlAttempts(
  context: FoldContext,
  wanted: FieldsOf<'controlAsked'>['operation'],
): ReadonlyMap<EntityId, ControlAttempt> {
  const byTarget = new Map<EntityId, ControlAttempt>()
  const byExchange = new Map<EntityId, ControlAttempt>()
  context.on('controlAsked', ({ entity, time, target, operation }) => {
    if (operation !== wanted) return
    const attempt = { time, timedOut: false }
    byTarget.set(target, attempt)
    byExchange.set(entity, attempt)
  })
  context.on('sendClose', ({ entity, result }) => {
    const attempt = byExchange.get(entity)
    if (attempt) attempt.timedOut = result === 'noAnswer'
  })
  return byTarget
}
