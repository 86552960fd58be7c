/** The declaration of a stage, which is the same in a scenario's `view` and in a protocol's `stage(…)`. */
import type { Protocol } from '../../../simulation/protocol/model.ts'
import {
  LAYOUTS,
  MACHINE_SHAPES,
  type MachineSet,
  SIDES,
  type StagePlan,
  THING_KINDS,
  type Thing,
} from '../../../simulation/trace/stage-plan.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import {
  label,
  list,
  number,
  objectOf,
  oneOf,
  optional,
  required,
  type Schema,
  text,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'
import { parseWithSchema } from './parse-with-schema.ts'

const length = number(20, 1000)

export const thing: Schema<Thing> = objectOf({
  state: required(
    label,
    'The label of a row of the machine’s card, `status`, `role`, `processes`, or the name of a protocol’s timer.',
  ),
  as: optional(oneOf(THING_KINDS), 'How it is drawn; `value` by default.'),
  label: optional(text(40), 'A word before it.'),
  room: optional(wholeNumber(1, 48), 'The number of cells or voters, or of a value’s lines.'),
  width: optional(length, 'Its width; by default that of the machine.'),
  vacant: optional(yesOrNo, '`false` leaves out the cells that have no value.'),
  large: optional(yesOrNo, 'Draws a value, cells or a list in large type.'),
  while: optional(label, 'Draws it only while this other state has a value.'),
})

export const machineSet: Schema<MachineSet> = objectOf({
  names: required(list(label, 32, 1), 'The machines, in order. `*` matches any text.'),
  shape: optional(oneOf(MACHINE_SHAPES), 'Their shape; `node` by default.'),
  label: optional(text(40), 'A heading for all of them.'),
  part: optional(text(40), 'Makes the set a further shape for each machine, such as its `disk`.'),
  tier: optional(
    wholeNumber(0, 7),
    'Their row, from 0. Tier 1 is below a cable, or inside a ring.',
  ),
  at: optional(list(list(number(0, 100), 2, 2), 32, 1), 'In a graph: the column and row of each.'),
  width: optional(length, 'The width of each. A letter is about 10 wide.'),
  crowd: optional(list(length, 2, 2), 'Draws them small, in one box of this width and height.'),
  colour: optional(label, 'The state whose tone fills the shape; `status` by default.'),
  namedBy: optional(
    label,
    'The state that holds a new name. The old one follows it in brackets. In a `crowd`, the new name is a second line under the old one.',
  ),
  inside: optional(list(thing, 6), 'The state that is drawn under the name.'),
  outside: optional(list(thing, 6), 'The state that is drawn beside the shape, the nearest first.'),
  side: optional(oneOf(SIDES), 'Where that is. By default it faces away from the messages.'),
  pointsTo: optional(label, 'The state that names the machines to which each has an arrow.'),
  sets: optional(label, 'A figure of type `sets`, whose last two sets are outlined around them.'),
  optional: optional(yesOrNo, 'Draws one only if it sends, fails, or is named by the step.'),
  background: optional(
    yesOrNo,
    'Draws one only if it fails, or is named by the step, even though it sends.',
  ),
})

export const stagePlan: Schema<StagePlan> = objectOf({
  layout: required(oneOf(LAYOUTS), 'The rule that places the machines.'),
  machines: required(
    list(machineSet, 16, 1),
    'The sets of machines. Any other machine is a plain node.',
  ),
  links: optional(
    list(list(label, 2, 2), 64),
    'Pairs of names that a fixed arrow joins, as in a token ring.',
  ),
  namesNetwork: optional(
    yesOrNo,
    'Names the network at the top, for a stage that does not draw it.',
  ),
  groups: optional(list(label, 8), 'The process groups that get an outline. `*` matches any text.'),
  history: optional(
    oneOf(['below', 'right']),
    'Where the Diagram or Timeline is; `below` by default.',
  ),
  share: optional(number(0.2, 0.8), 'The stage’s part of the picture; a half by default.'),
  figure: optional(label, 'A figure that is part of the stage, and stands beside the machines.'),
})

const declaration = objectOf({ stage: stagePlan })

/** Throws a refusal with the line of the protocol's `stage(…)` if its arguments are wrong. */
export function stageOfProtocol({ display: { stage, figures } }: Protocol): { stage?: StagePlan } {
  if (stage === null) return {}
  try {
    const parsed = parseWithSchema(declaration, { stage: stage.plan })
    const { figure } = parsed.stage
    if (figure !== undefined && !figures.some(({ name }) => name === figure))
      throw new Refusal('stage: figure', `there is no figure ${quoteValue(figure)}`)
    return parsed
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw new Refusal(stage.file, `Line ${stage.line}: ${error.message}`)
  }
}
