/** A document's network, machines and processes. */
import * as v from 'valibot'
import { PLACEMENTS } from '../binding/placement.ts'
import { LIMITS } from '../limits.ts'
import { scriptSchema } from '../script/script.ts'
import {
  bound,
  camel,
  has,
  hasKey,
  hostName,
  kebab,
  list,
  milliseconds,
  number,
  objectOf,
  oneOf,
  optional,
  options,
  parameterValue,
  processName,
  processPath,
  required,
  type Schema,
  table,
  text,
  variant,
  wholeNumber,
  yesOrNo,
} from './base-schemas.ts'
import { field } from './parameter-schema.ts'
import { condition } from './story-schema.ts'
import { hostTopology } from './topology-schema.ts'

export const network = objectOf({
  preset: optional(bound(kebab), 'The kind of network.', 'eth10'),
  metres: optional(bound(number(1, LIMITS.metres)), 'The length of the cable.', 500),
  lossPercent: optional(bound(number(0, 100)), 'The percentage of frames lost at random.'),
  repeaters: optional(list(number(0, LIMITS.metres), 4), 'The positions of repeaters, in metres.'),
  options: optional(options, 'Network options, which override the preset.'),
})
export const kernel = objectOf({
  dialect: optional(
    bound(kebab),
    'The transport for remote Sends: `v`, `amoeba` or `birrell-nelson`.',
    'v',
  ),
  options: optional(options, 'Kernel options, which apply to all machines.'),
})
export const traffic = objectOf({
  arrivals: required(
    bound(oneOf(['endless', 'poisson'])),
    'Whether frames are sent back to back or arrive as a Poisson process.',
  ),
  frameBytes: required(bound(wholeNumber(1, LIMITS.frameBytes)), 'The length of a frame.'),
  longPercent: optional(
    bound(number(0, 100)),
    'The percentage of frames that have the length `longBytes`.',
  ),
  longBytes: optional(bound(wholeNumber(1, LIMITS.frameBytes)), 'The length of a long frame.'),
  padTo: optional(
    bound(wholeNumber(0, LIMITS.frameBytes)),
    'Shorter frames are padded to this length.',
  ),
  turnaroundMicros: optional(bound(number(0, 1e9)), 'The station’s pause between two frames.'),
  offeredPercent: optional(
    bound(number(0, 10_000)),
    'With `poisson`: the load that these hosts offer together, including preambles and gaps, as a percentage of capacity; 100 by default.',
  ),
  frames: optional(
    bound(wholeNumber(0, 1e9)),
    'The number of frames per host; 0, the default, is unlimited.',
  ),
  start: optional(
    bound(oneOf(['together', 'last-moment', 'random'])),
    'When the first frame is ready: on all hosts at once, just as the first signal reaches the host, or at random within 1 ms.',
  ),
  queueFrames: optional(
    bound(wholeNumber(1, 100_000)),
    'The capacity of the transmit queue; 1,000 by default.',
  ),
  to: optional(bound(hostName), 'The receiver: a host, `all`, or by default `next` in the list.'),
})
/** A document cannot import the hardware, so a test compares this list with its presets. */
const DISKS = ['arm', 'fixed-heads', 'constant', 'lazowska', 'media', 'media-slow']
export const disk = objectOf({
  preset: required(bound(kebab, DISKS), 'The disk model.'),
  lastSector: optional(
    bound(oneOf(['torn', 'finished'])),
    'What a crash does to the sector being written; `torn` by default.',
  ),
  accessMs: optional(
    bound(number(0, LIMITS.accessMs)),
    'A constant access time, in place of seek and rotation.',
  ),
  blockBytes: optional(
    bound(wholeNumber(LIMITS.blockBytesMin, LIMITS.blockBytesMax)),
    'The size of a block; 512 by default.',
  ),
  count: optional(
    bound(wholeNumber(1, LIMITS.disks)),
    'The number of disks. One is named `disk`, several `disk1`, `disk2`, …',
  ),
  decayPerDay: optional(
    bound(number(0, LIMITS.decayPerDay)),
    'How many used blocks decay, per disk and day.',
  ),
  files: optional(
    bound(wholeNumber(1, LIMITS.files)),
    'The number of initial files. Without it, a file server formats the disk.',
  ),
  filePages: optional(
    bound(wholeNumber(0, LIMITS.filePages)),
    'The number of pages in each initial file.',
  ),
  checksums: optional(
    bound(oneOf(['checked', 'ignored'])),
    'Whether a read verifies the checksum; `checked` by default.',
  ),
})
export const host = objectOf({
  name: required(hostName, 'The machine’s name. With `count`, `C` becomes `C1`, `C2`, …'),
  count: optional(bound(wholeNumber(0, LIMITS.count)), 'The number of copies.'),
  role: optional(
    kebab,
    'One of `workstation`, `file-server`, `server`, `pool`, `gateway` and `diskless`, or a word of your own.',
    'workstation',
  ),
  label: optional(text(40), 'Text shown in place of the role.'),
  metre: optional(
    bound(number(0, LIMITS.metres)),
    'The position on the cable, or that of the first copy. By default machines are spread evenly.',
  ),
  spacing: optional(bound(number(0, LIMITS.metres)), 'The distance between copies, in metres.'),
  placement: optional(
    bound(oneOf(PLACEMENTS)),
    'Spreads the copies over the whole cable, in place of `metre` and `spacing`.',
  ),
  processor: optional(bound(kebab), 'The processor model.', 'sun10'),
  ...hostTopology,
  buffers: optional(
    bound(wholeNumber(1, 1024)),
    'The number of receive buffers, of one frame each. The default depends on the interface, and is 32 if a script here uses `take`.',
  ),
  disk: optional(disk, 'One or more identical disks.'),
  interface: optional(bound(kebab), 'The model of network interface; `plain` by default.'),
  promiscuous: optional(bound(yesOrNo), 'Whether it receives frames for any destination.'),
  traffic: optional(traffic, 'Makes the host a load generator.'),
  options: optional(options, 'Host options, such as its speed.'),
  when: optional(list(condition, 8), 'The host exists only if these hold.'),
})

export const group = objectOf({
  name: required(processName, 'A name that can stand wherever a process name can.'),
  number: required(
    wholeNumber(0, 255),
    'The low part of its identifier. Groups with the same number share a multicast address.',
  ),
  high: optional(
    wholeNumber(0, 65_535),
    'The high part, which tells groups apart in software; 0 by default.',
  ),
})
export const argument = variant(
  [
    [Array.isArray, v.pipe(v.array(v.unknown()), v.readonly())],
    [hasKey('process'), objectOf({ process: bound(processPath) })],
    [hasKey('processes'), objectOf({ processes: processName })],
  ],
  bound(parameterValue),
)
const processBase = {
  name: required(processName, 'On machine `A`, the process is called `A.name`.'),
  host: required(bound(hostName), 'Its machine. With a repeated host, it runs on every copy.'),
  count: optional(
    bound(wholeNumber(0, LIMITS.count)),
    'The number on each machine: `client`, `client2`, …',
  ),
  startMs: optional(bound(milliseconds), 'When it starts; 0 by default.'),
  user: optional(
    bound(processName),
    'Its owner, which is checked when it joins a restricted group.',
  ),
  restarts: optional(yesOrNo, 'Whether it starts again when its machine reboots.'),
  restartsWhen: optional(
    list(condition, 8),
    'With `restarts`, it starts again only if these hold.',
  ),
  when: optional(list(condition, 8), 'The process exists only if these hold.'),
}
export const process = objectOf({
  ...processBase,
  program: required(kebab, 'The program that it runs. A script may leave it out.'),
  args: optional(table(camel, argument, 40), 'The program’s arguments, by name.'),
})
export const scriptProcess = objectOf({
  ...processBase,
  program: optional(
    v.literal('script'),
    'The program that it runs. A script may leave it out.',
    'script',
  ),
  args: required(objectOf({ do: scriptSchema }), 'The script, as `{ "do": [operations] }`.'),
})
const runsScript = (input: unknown): boolean =>
  field(input, 'program') === 'script' ||
  (!has(input, 'program') && has(field(input, 'args'), 'do'))
export const processOrScript: Schema<v.InferOutput<typeof process>> = variant(
  [[runsScript, scriptProcess]],
  process,
)
