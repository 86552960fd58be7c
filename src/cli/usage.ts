/** The usage lines. This file imports nothing, so that `--help` does not load the simulator. */

const LIST_USAGE = 'sim list [--json]'
export const CHECK_USAGE =
  'sim check <scenario | --link URL | --file F> [--set key=value]… [--at TIME:call:NODE:OPERATION]… [--runs N] [--seed N] [--workers N] [--json]'
export const CRASH_POINTS_USAGE =
  'sim cuts <scenario | --link URL | --file F> [--seed N] [--set key=value]… [--at TIME:ACTION:TARGET]… [--keep] [--json]'
export const WHAT_IF_USAGE =
  'sim what-if <scenario | --link URL | --file F> --fault crash|reboot|isolate|lose [--from TIME] [--seed N] [--set key=value]… [--at TIME:ACTION:TARGET]… [--json]'
export const RULES_USAGE =
  'sim rules <scenario | --link URL | --file F> [--followed] [--seed N] [--set key=value]… [--at TIME:ACTION:TARGET]… [--json]'
export const PRACTICE_USAGE = 'sim practice <scenario> [question…]'
export const LAB_USAGE = 'sim lab [scenario…] [--json | --csv]'
export const SWEEP_USAGE =
  'sim sweep <scenario | --file F> --switch key[=from..to/step] --metric name [--seeds N] [--set key=value]… [--json | --csv] | sim sweep <scenario | --file F> --plot name [--seeds N] [--json | --csv]'
export const MARK_USAGE =
  'sim mark FILE... --challenge TEACHER_LINK [--name-column C]... [--id-column C] [--link-column C] [--layout L] [--encoding E] [--attempt last|first|best] [--workers N] [--json] [--gradescope [--points N]]'
export const RUN_USAGE =
  'sim run <scenario | --link URL | --file F [--goal TARGET] [--var NAME=value]…> [--seed N] [--set key=value]… [--at TIME:ACTION:TARGET]… [--type TIME:HOST:LINE]… [--challenge ID] [--derived] [--explain] [--pcap FILE] [--dissector FILE] [--trace FILE] [--json]'
export const DRAW_USAGE =
  'sim draw <--file F | --link URL> [--out FILE.svg] [--machines] [--seed N] [--set key=value]…'
export const SERVE_USAGE = 'one-machine [serve] [--host ADDRESS] [--port N]'

const USAGES = [
  LIST_USAGE,
  RUN_USAGE,
  DRAW_USAGE,
  CHECK_USAGE,
  WHAT_IF_USAGE,
  RULES_USAGE,
  PRACTICE_USAGE,
  CRASH_POINTS_USAGE,
  LAB_USAGE,
  SWEEP_USAGE,
  MARK_USAGE,
]

export const wantsHelp = (argv: readonly string[]): boolean =>
  argv[0] === 'help' || argv.includes('--help') || argv.includes('-h')

export const helpText = (program: string): string =>
  `${USAGES.join('\n').replaceAll('sim ', `${program} `)}\n`
