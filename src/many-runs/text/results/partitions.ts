/** The partitions that a text's lines have left open, and how a line heals only some machines. */
import { type Intervention, machinesIn } from '../../../simulation/trace/run-inputs.ts'

/** `actions` are in the order in which they happen. */
const sinceLastHeal = (actions: readonly Intervention[]): Intervention[] =>
  actions.slice(actions.findLastIndex(({ action }) => action === 'heal') + 1)

/** The machines of each isolation that is open after these actions. */
export const isolatedSides = (actions: readonly Intervention[]): string[][] =>
  sinceLastHeal(actions).flatMap(({ action, target }) =>
    action === 'isolate' ? [machinesIn(target)] : [],
  )

/**
 * The simulator's heal ends every isolation, and the cuts of a system's only network. So a line that heals some machines begins
 * all the rest again at once: after `isolate A B` and `isolate C`, `heal A` is a heal, `isolate B` and `isolate C`.
 * The list is empty if that would only put back what it has ended.
 */
export function healingOnly(
  heal: Intervention,
  machines: readonly string[],
  earlier: readonly Intervention[],
  endsCuts: boolean,
): Intervention[] {
  const { time } = heal
  const sides = isolatedSides(earlier)
  const left = sides.map((side) => side.filter((name) => !machines.includes(name)).join())
  const cuts = sinceLastHeal(earlier).filter(({ action }) => endsCuts && action === 'cut')
  const restored = [
    ...cuts.map(({ cut: _, ...each }) => ({ ...each, time })),
    ...[...new Set(left)].flatMap((target) =>
      target ? { time, action: 'isolate' as const, target } : [],
    ),
  ]
  const isNeeded = sides.flat().some((name) => machines.includes(name))
  return isNeeded || restored.length === 0 ? [heal, ...restored] : []
}
