import type {
  BlockState,
  EntityId,
  FoldContext,
  RecordIndex,
} from '../../../simulation/checks/api.ts'

/** Reports the state of named blocks. One that is named after its disk has failed is lost, whatever it held. */
export function watchBlockStates(
  context: FoldContext,
  changed: (block: EntityId, state: BlockState, index: RecordIndex) => void,
): void {
  const failed = new Set<EntityId>()
  context.on('diskLost', ({ entity }) => failed.add(entity))
  context.on('diskReplaced', ({ entity }) => failed.delete(entity))
  context.on('change:blockState', ({ entity, after, index }) =>
    changed(entity, failed.has(context.parentOf(entity)) ? 'lost' : after, index),
  )
}
