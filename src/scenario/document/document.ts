/** The types of a scenario document, inferred from its schema. A document is data: nothing in it is executed. */
import type { InferOutput } from 'valibot'
import { FORMAT } from './format.ts'
import type * as effects from './schema/effect-schema.ts'
import type * as machines from './schema/machine-schema.ts'
import type * as measurements from './schema/measurement-schema.ts'
import type * as notes from './schema/notes-schema.ts'
import type * as parameters from './schema/parameter-schema.ts'
import type * as schema from './schema/schema.ts'
import type * as story from './schema/story-schema.ts'

export type { Bound } from './schema/base-schemas.ts'
export type { Term } from './schema/parameter-schema.ts'

export type ChoiceParameter = InferOutput<typeof parameters.choiceParameterSchema>
export type NumberParameter = InferOutput<typeof parameters.numberParameterSchema>
export type Parameter = InferOutput<typeof parameters.parameterSchema>
export type Effect = InferOutput<typeof effects.effect>
export type Comparison = InferOutput<typeof effects.comparison>
export type Movement = Extract<Comparison, { movement: string }>['movement']
export type Condition = InferOutput<typeof story.condition>
export type NetworkSpec = InferOutput<typeof machines.network>
export type KernelSpec = InferOutput<typeof machines.kernel>
export type TrafficSpec = InferOutput<typeof machines.traffic>
export type DiskSpec = InferOutput<typeof machines.disk>
export type HostSpec = InferOutput<typeof machines.host>
export type Argument = InferOutput<typeof machines.argument>
export type ProcessSpec = InferOutput<typeof machines.process>
export type Tolerance = InferOutput<typeof measurements.tolerance>
export type MetricSpec = InferOutput<typeof measurements.metric>
export type Figure = InferOutput<typeof measurements.figure>
export type SweepAxis = InferOutput<typeof measurements.sweepAxis>
export type SweepSpec = InferOutput<typeof measurements.sweep>
export type PhaseSpec = InferOutput<typeof story.phase>
export type StepSlider = InferOutput<typeof story.stepSlider>
export type StoryStep = InferOutput<typeof story.storyStep>
export type PredictionTest = InferOutput<typeof story.test>
export type Prediction = InferOutput<typeof story.prediction>
export type CrashPointsSpec = InferOutput<typeof measurements.crashPoints>
export type PlacedFault = InferOutput<typeof schema.placedFault>
export type ScenarioDocument = InferOutput<typeof schema.documentSchema>
export type Exercise = InferOutput<typeof schema.exercise>
export type Fact = InferOutput<typeof story.fact>
export type Suggestion = InferOutput<typeof story.suggestion>
export type Notes = InferOutput<typeof notes.notes>
export type Reading = InferOutput<typeof notes.reading>
/** An entry of the bibliography. */
export type Work = Omit<Reading, 'why'>
export type StudentQuestion = InferOutput<typeof notes.studentQuestion>
export type Comparator = Condition['is']
export type CrashPointCount = NonNullable<MetricSpec['cuts']>
export type SweepBound = NonNullable<SweepSpec['bounds']>[number]

/** The teaching fields of a document. None of them affects a run. */
export type Lesson = Pick<
  ScenarioDocument,
  | 'runs'
  | 'story'
  | 'predictions'
  | 'invariants'
  | 'suggestions'
  | 'outcomes'
  | 'rules'
  | 'whatIf'
  | 'takeaway'
  | 'notes'
  | 'challenges'
>

/** A document in the current format. */
export function scenarioDocument(document: Omit<ScenarioDocument, 'format'>): ScenarioDocument {
  return { format: FORMAT, ...document }
}
