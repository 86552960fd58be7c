/** Document fields for further networks, and for a host's network, processors and transport. */
import * as v from 'valibot'
import { LIMITS } from '../limits.ts'
import {
  bound,
  hostName,
  kebab,
  list,
  number,
  objectOf,
  optional,
  options,
  required,
  wholeNumber,
} from './base-schemas.ts'
import { condition } from './story-schema.ts'

const attachment = objectOf({
  host: bound(hostName),
  metre: v.exactOptional(bound(number(0, LIMITS.metres))),
})

/** A document cannot import the hardware, so a test compares this list with its presets. */
const NETWORKS = ['eth3', 'eth10', 'paper-1976', 'fddi', 'fddi10k', 'ring12', 'wan', 'link']

export const furtherNetwork = objectOf({
  name: required(hostName, 'A name that no host or group has.'),
  preset: required(bound(kebab, NETWORKS), 'The kind of network.'),
  metres: optional(bound(number(1, LIMITS.metres)), 'Its length; 100 by default.'),
  lossPercent: optional(bound(number(0, 100)), 'The percentage of frames lost at random.'),
  options: optional(options, 'Network options, which override the preset.'),
  attach: optional(
    list(attachment, LIMITS.hostParts),
    'Hosts that get a further interface here, each `{ "host": "G", "metre": 50 }`. The position is optional.',
  ),
  when: optional(list(condition, 8), 'The network exists only if these hold.'),
})
export const networks = list(furtherNetwork, LIMITS.networks)

export const hostTopology = {
  network: optional(
    bound(hostName),
    'The network of its first interface: `cable` by default, or `none` if it is only attached to others.',
  ),
  processors: optional(
    bound(wholeNumber(1, LIMITS.processors)),
    'The number of processors, which share one scheduler; 1 by default.',
  ),
  dialect: optional(bound(kebab), 'Its transport, in place of the kernel’s `dialect`.'),
}
