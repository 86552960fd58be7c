/** The installed command against `node -e 0` and against the last release's, in processor time. */
import { builtCommand, nodeCpuMs } from './built-command.ts'
import { RELEASE, releasedCommand } from './released-site.ts'
import { median, ratioRow, releaseRatio, row } from './statistics.ts'

const ROUNDS = 11

export default function command() {
  const path = builtCommand()
  const cases = [
    ['-e', '0'],
    [path, '--help'],
    [path, 'run', 'lost-reply'],
    [releasedCommand(), 'run', 'lost-reply'],
  ]
  const rounds = Array.from({ length: ROUNDS }, () => cases.map(nodeCpuMs))
  const [node, help, run, released] = cases.map((_, i) => median(rounds.map((round) => round[i])))
  row('Starting Node', `${node.toFixed(0)} ms`)
  ratioRow('`one-machine --help`, against starting Node', help / node)
  ratioRow('`one-machine run lost-reply`, against starting Node', run / node)
  releaseRatio(`\`one-machine run lost-reply\`, against ${RELEASE.version}`, run / released, 0.5)
}
