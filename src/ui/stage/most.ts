/** What a machine ever has, for which its card keeps room. */
import type { StageHost } from '../../analysis/stage/stage-model.ts'
import type { Scene } from './scene.ts'

/**
 * Of two runs the greater of each: a machine that is the same in both stands in the same card, though more will come to
 * run on it in one of them.
 */
export function mostOf(scene: Scene, { name, most }: StageHost): StageHost['most'] {
  const other = scene.input.beside?.hosts.find((host) => host.name === name)?.most
  if (!other) return most
  return {
    processes: Math.max(most.processes, other.processes),
    variables: Math.max(most.variables, other.variables),
    aliens: Math.max(most.aliens, other.aliens),
    blocks: Math.max(most.blocks, other.blocks),
  }
}
