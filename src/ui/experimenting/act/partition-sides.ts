/** Says which machines a partition separates, because the Lesson view does not show their positions. */
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { RunView } from '../../store/app-state.ts'

const NAMED = 4

function listed(labels: readonly string[], isLeft: boolean): string {
  const nearest = (isLeft ? labels.slice(-NAMED) : labels.slice(0, NAMED)).join(', ')
  return labels.length > NAMED ? `${nearest} and ${labels.length - NAMED} more` : nearest
}

export function sidesOfPartition({ setup }: Pick<RunView, 'setup'>, metre: number): string {
  const names = new Map(setup.hosts.map(({ entity, name }) => [entity, name]))
  const taps = [...(networksOf(setup)[0]?.attachments ?? [])].sort((a, b) => a.metre - b.metre)
  // A machine exactly at the cut is connected to neither side.
  const sides = [-1, 0, 1]
    .map((side) => {
      const its = taps.filter((tap) => Math.sign(tap.metre - metre) === side)
      return listed(
        its.map((tap) => `${names.get(tap.host)} (${tap.metre} m)`),
        side < 0,
      )
    })
    .filter(Boolean)
  return sides.length > 1
    ? `Separates ${sides.join(' from ')}.`
    : `All machines are on one side: ${sides.join('')}.`
}
