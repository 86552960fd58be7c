import { entity, number, oneOf, point } from '../../simulation/trace/declaration.ts'

export const records = {
  occamWaits: point(3350, 'message', 'process', {
    partner: entity(),
    direction: oneOf(['input', 'output']),
  }),
  occamInput: point(3351, 'message', 'process', { partner: entity(), value: number() }),
  occamOutput: point(3352, 'message', 'process', { partner: entity(), value: number() }),
  occamFinished: point(3353, 'transaction', 'process', { result: number() }),
}
