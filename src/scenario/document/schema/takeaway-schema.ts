/** The schema of a lesson's last page. */
import * as v from 'valibot'
import {
  isType,
  kebab,
  label,
  objectOf,
  optional,
  parameterKey,
  required,
  variant,
} from './base-schemas.ts'
import { instant, onPhone, picture, prose } from './story-schema.ts'

export const sliderQuestion = objectOf({
  question: required(label, 'The text on the button.'),
  switch: required(parameterKey, 'The parameter whose curve answers it.'),
  step: required(
    kebab,
    'The id of the step whose run is varied. It must have neither `ask` nor `when`.',
  ),
})

export const takeaway = objectOf({
  title: optional(label, 'The heading.'),
  text: required(prose, 'What the student should remember.'),
  picture: optional(
    variant(
      [[isType('string'), kebab]],
      objectOf({ run: v.exactOptional(kebab), at: instant, ...picture }),
    ),
    'The id of a step whose picture is repeated, or `at` with a step’s `run` and picture fields.',
  ),
  onPhone,
  slider: optional(
    sliderQuestion,
    'A question that a slider answers. It opens that parameter’s card.',
  ),
  today: optional(prose, 'Where the idea is used today.'),
  omits: optional(prose, 'What the model leaves out.'),
  sources: optional(prose, 'The sources, and what is recalled or fitted.'),
  next: optional(kebab, 'The id of the scenario to read next.'),
  sandbox: optional(
    kebab,
    'The id of a library lesson whose Sandbox has the same subject. The page links to it.',
  ),
})
