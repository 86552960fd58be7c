import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { ON_RESET } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('outward', 'Outbound filter', {
    description: 'The filter keeps each site’s broadcasts from being forwarded to the other site.',
    fix: 'on',
  }),
  choiceParameter('inward', 'Inbound filter', {
    description: 'The filter lets calls from outside reach only the published services.',
    fix: 'on',
  }),
  numberParameter('published', 'Published services', [0, 1, 4], {
    description:
      'Services 1 up to this number may be called from outside when the inbound filter is on.',
  }),
  choiceParameter('intruder', 'Intruder', {
    description:
      'The intruder calls service 2 at the other site, which is private unless two or more services are published.',
    values: { on: 'calls service 2', off: 'stays silent' },
  }),
  numberParameter('stormPerSecond', 'Broadcasts per second', [0, 500, 1000], {
    description: 'A faulty machine floods its own network with broadcasts at this rate.',
    step: 10,
  }),
  numberParameter('stormMs', 'Length of the storm', [100, 200, 2000], {
    description: 'The faulty machine keeps broadcasting for this long.',
    unit: 'ms',
    step: 100,
  }),
  ON_RESET,
]
