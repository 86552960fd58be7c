/** The written cases of the “What if?” map; see “Cases” in docs/writing-a-scenario.md. None of them affects a run. */

import type * as v from 'valibot'
import { MACHINE_FAULTS } from '../fault-kinds.ts'
import {
  hasKey,
  kebab,
  label,
  list,
  objectOf,
  oneOf,
  optional,
  required,
  sentence,
  text,
  variant,
} from './base-schemas.ts'
import { fact, instant, ordinal, predicateOf } from './story-schema.ts'

const labels = list(label, 16, 1)
/** Its entity may contain a placeholder, and is checked when that is filled. */
export const predicate = predicateOf(text(120))

/** An event on the lane of the machine that a fault strikes. */
export const laneEvent = objectOf({
  event: required(
    oneOf(['sends', 'receives', 'begins', 'ends', 'writes']),
    'A message is sent or received; a mark or a bar begins; a bar ends; a write reaches a disk.',
  ),
  label: required(label, 'Its label as it is drawn, or the disk’s name. `*` matches any text.'),
  nth: optional(
    ordinal,
    'Which match in the round to take: 1, the default, is the first, and -1 the last.',
  ),
})

export const domain = variant(
  [
    [
      hasKey('lose'),
      objectOf({
        lose: required(labels, 'The labels of the lost messages.'),
        from: optional(labels, 'Their senders; by default all.'),
        to: optional(labels, 'Their receivers; by default all.'),
        after: optional(laneEvent, 'They are sent after this event of their sender.'),
        before: optional(laneEvent, 'They are sent before this event of their sender.'),
      }),
    ],
  ],
  objectOf({
    faults: required(list(oneOf(MACHINE_FAULTS), 3, 1), 'The kinds of fault of a machine.'),
    machines: required(labels, 'The names of the machines that have the role.'),
    after: optional(laneEvent, 'The window opens here. A machine without this event has none.'),
    before: optional(laneEvent, 'The window closes here, or else at the end of the round.'),
  }),
)

const fate = {
  state: optional(oneOf(['done', 'failed', 'waiting']), 'The state in which they end.'),
  result: optional(text(200, 0), 'Their result. `*` matches any text.'),
}

/** Something that is true or false of a run with one fault. */
export const caseCondition = variant(
  [
    [
      hasKey('every'),
      objectOf({
        every: required(sentence, 'Operations, as `machine: label`. There must be at least one.'),
        ...fate,
      }),
    ],
    [
      hasKey('some'),
      objectOf({ some: required(sentence, 'Operations, of which one is enough.'), ...fate }),
    ],
    [
      hasKey('decides'),
      objectOf({ decides: required(sentence, 'A decision’s sentence, stated after the fault.') }),
    ],
    [
      hasKey('neverDecides'),
      objectOf({ neverDecides: required(sentence, 'One that is not stated after the fault.') }),
    ],
    [
      hasKey('fates'),
      objectOf({
        fates: required(oneOf(['same']), 'Every operation ends as it does without the fault.'),
      }),
    ],
    [hasKey('occurs'), objectOf({ occurs: required(predicate, 'The run has this record.') })],
    [hasKey('never'), objectOf({ never: required(predicate, 'The run lacks this record.') })],
  ],
  fact,
)

export const writtenCase = objectOf({
  id: required(kebab, 'Its name on the command line.'),
  situation: required(text(48), 'Its line in the map’s list, such as `C, before PREPARE`.'),
  label: required(text(24), 'The result in a word or two, on the map’s band.'),
  effect: required(
    oneOf(['succeeds', 'fails', 'harms', 'blocks']),
    'The work succeeds, fails cleanly, or is harmed: blocked, lost or wrong. `blocks` is for a wait that no operation shows. Only these last two describe a run with a new violation, unless `when` asks for that violation.',
  ),
  title: required(label, 'The headline.'),
  text: required(sentence, 'The lesson’s rule, in at most forty words.'),
  domains: required(list(domain, 12, 1), 'The faults that it describes.'),
  when: required(list(caseCondition, 8, 1), 'The conditions that make its words true.'),
  highlight: optional(list(label, 16), 'The labels to highlight, as they are drawn.'),
  until: optional(predicate, 'Playback goes on at least to this event, which must occur.'),
})

export const caseRound = objectOf({
  run: optional(kebab, 'The id of a named run; by default the run with the default parameters.'),
  from: optional(instant, 'Where the round begins; by default at the start of the run.'),
  to: optional(instant, 'Where it ends; by default at the last event that is drawn.'),
})

export const whatIf = objectOf({
  rounds: required(list(caseRound, 4, 1), 'The runs, or parts of runs, that the cases cover.'),
  cases: required(list(writtenCase, 24, 1), 'The cases, in the order of the map’s list.'),
})

export type LaneEventName = v.InferOutput<typeof laneEvent>
export type Domain = v.InferOutput<typeof domain>
export type CaseCondition = v.InferOutput<typeof caseCondition>
export type WrittenCase = v.InferOutput<typeof writtenCase>
export type CaseRound = v.InferOutput<typeof caseRound>
export type WhatIf = v.InferOutput<typeof whatIf>
