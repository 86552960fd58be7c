/** Compares what the simulated shell does with what the real programs did. */
import { linesOf } from '../../systems/shell/model/encoding.ts'
import { filesOf } from './ordinary-lines.ts'
import { session, typed } from './session.ts'

const START_S = 2
const ERROR =
  /(?:bash|sh|cat|cd|cp|cut|diff|find|seq|tee|tr|echo|pwd|grep|head|ls|mkdir(?!: created)|mv|rm|rmdir|sort|tail|touch|uniq|wc|true): .*\n|(?:make|Makefile:\d+): (?:\*\*\*|\[|Line).*\n|Usage: .*\n|Try '.*\n/g
const REFUSAL =
  /^.*(?:not supported|nothing was changed|Nothing was built|left unchanged|command not found).*$/m

/** Error messages count, but their wording does not. `changes` has the new contents by path, or null after a removal. */
export function outcomeOf(output, status, changes) {
  const plain = (text) => {
    const rest = text.replace(/make: '.*' done\.\n/g, '')
    return rest.search(ERROR) < 0 ? rest : `${rest.replace(ERROR, '')}[error]`
  }
  const files = Object.keys(changes)
    .sort()
    .map((path) => [path, changes[path] && plain(changes[path])])
  return { output: plain(output), status, changes: Object.fromEntries(files) }
}

const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`

/** `toRead` lists the files whose contents are wanted afterwards. */
function runSimulated(testCase, toRead) {
  const before = Object.entries<string>(filesOf(testCase)).map(([name, text]) => [
    `/src/${name}`,
    text,
  ])
  const files = [['/src/'], ...before].map(([path, text]) =>
    path.endsWith('/') ? { path } : { path, lines: linesOf(text) },
  )
  const mutate = (bound) => ({
    ...bound,
    processes: bound.processes.map((each) =>
      each.program === 'file-replica' ? { ...each, args: { ...each.args, files } } : each,
    ),
  })
  // An initial file always ends in a newline, so the others are written first.
  const setup = before
    .filter(([, text]) => /[^\n]$/.test(text))
    .map(([path, text]) => `echo -ne ${quoted(text.replaceAll('\n', '\\n'))} > ${path}`)
  const { commands, problems, stored } = session(
    [
      typed(0, setup.join('; ')),
      typed(START_S, testCase.line),
      ...toRead.map((path) => typed(START_S, `cat ${quoted(path)}`)),
    ],
    { workstations: 1, fileServers: 1, pool: 3, printers: 0 },
    { mutate },
  )
  const [, { output, status }, ...contents] = commands
  const changes = {}
  for (const { path, exists } of stored.filter(({ time }) => time >= START_S * 1e9)) {
    const name = path.replace(/\/$/, '')
    for (const each of [name, `${name}/`]) {
      const isInitial = before.some(([initial]) => initial === each)
      delete changes[each]
      if (!exists || each !== path) Object.assign(changes, isInitial && { [each]: null })
      else if (each === name) changes[each] = contents[toRead.indexOf(each)]?.output ?? ''
      else if (!isInitial) changes[each] = ''
    }
  }
  return { output, problems, actual: outcomeOf(output, status, changes) }
}

/** `equal`, `refused` with its reason, or `different` with what the simulated shell did. */
export function compare(testCase, expected) {
  const written = Object.keys(expected.changes).filter(
    (path) => expected.changes[path] !== null && !path.endsWith('/'),
  )
  const { output, problems, actual } = runSimulated(testCase, written)
  if (problems.length > 0) return { verdict: 'different', actual: problems }
  if (JSON.stringify(actual) === JSON.stringify(expected)) return { verdict: 'equal' }
  const [reason] = REFUSAL.exec(output) ?? []
  return reason ? { verdict: 'refused', reason } : { verdict: 'different', actual }
}
