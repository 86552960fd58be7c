/** Implicit parallelism: the evaluator forks for the operands of any sum larger than the grain. */

import {
  type Arguments,
  Compute,
  Emit,
  Fork,
  Join,
  type Step,
} from '../../../simulation/kernel/api.ts'
import type { PARALLEL_SUM_ARGS } from './producer-consumer.ts'

const LEAVES = 2048
const LEAF_MICROS = 10
const FORK_MICROS = 200

type Expression =
  number | { readonly size: number; readonly left: Expression; readonly right: Expression }

const tree = (first: number, size: number): Expression =>
  size === 1
    ? first
    : { size, left: tree(first, size / 2), right: tree(first + size / 2, size / 2) }

const sequential = (node: Expression): number =>
  typeof node === 'number' ? node : sequential(node.left) + sequential(node.right)

export function* treeSum(args: Arguments<typeof PARALLEL_SUM_ARGS>): Step<number> {
  function* evaluate(node: Expression): Step<number> {
    if (typeof node === 'number' || node.size <= args.grain) {
      yield* Emit('threadActivity', { activity: 'working', label: 'add' })
      yield* Compute((typeof node === 'number' ? 1 : node.size) * LEAF_MICROS * 1000)
      return sequential(node)
    }
    let left: number | undefined
    yield* Emit('threadActivity', { activity: 'working', label: 'fork' })
    yield* Compute(FORK_MICROS * 1000)
    const thread = yield* Fork('operand', function* () {
      left = yield* evaluate(node.left)
    })
    const right = yield* evaluate(node.right)
    yield* Join(thread)
    // Expressions are pure, so an aborted thread's operand can be evaluated again.
    return (left ?? (yield* evaluate(node.left))) + right
  }
  yield* Emit('parallelBegun', { items: LEAVES, sequentialUs: LEAVES * LEAF_MICROS })
  return yield* evaluate(tree(1, LEAVES))
}
