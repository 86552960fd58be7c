/** The installed command against `node -e 0`, in elapsed time. */
import { execFileSync } from 'node:child_process'
import { builtCommand } from './built-command.ts'
import { median, ratioRow, row, time } from './statistics.ts'

const ROUNDS = 11

export default function command() {
  const path = builtCommand()
  const cases = [
    ['-e', '0'],
    [path, '--help'],
    [path, 'run', 'lost-reply'],
  ]
  // Node reads these certificates at every start, which would flatter the ratios.
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env
  const rounds = Array.from({ length: ROUNDS }, () =>
    cases.map((args) => time(() => execFileSync(process.execPath, args, { env }))),
  )
  const [node, help, run] = cases.map((_, i) => median(rounds.map((round) => round[i])))
  row('Starting Node', `${node.toFixed(0)} ms`)
  ratioRow('`one-machine --help`, against starting Node', help / node)
  ratioRow('`one-machine run lost-reply`, against starting Node', run / node)
}
