/** What a recipe would read and how long it would take, judged from its text. */
import { wordsIn } from './functions.ts'
import { MakefileError, quoteName } from './makefile-error.ts'
import type { Makefile } from './parse.ts'
import type { Target } from './targets.ts'

const MS_MAX = 10_000_000
const READS_NOTHING = new Set(wordsIn('echo printf rm rmdir mkdir touch test [ cd ln make for : #'))
const KEYWORDS = new Set(wordsIn('if then else elif do while ! {'))

export function readRecipe(
  { expander, variables }: Makefile,
  target: Target,
): { inputs: string[]; ms: number | null } {
  const scope = variables.scopeOf(target, target)
  const recipe = target.recipe.map(({ text, place }) => {
    if (/\$[({]MAKE[)}]|(?:^|[@;&] ?)make\s/.test(text))
      expander.unknowns.note(
        place,
        'a recursive make counts as one job; open its makefile to see its graph',
      )
    return expander.expand(text, scope, place)
  })
  const inputs = recipe.flatMap((line) => line.split(/[;|&\n`()]/)).flatMap(inputsOf)
  const place = scope('MS')?.place ?? target.place
  const text = expander.unknowns.requireKnown(expander.expand('$(MS)', scope, place)).trim()
  if (text === '') return { inputs, ms: null }
  const factors = /^\d{1,9}(?:\s*\*\s*\d{1,9})*$/.test(text) ? text.split('*').map(Number) : []
  const ms = factors.reduce((product, each) => product * each, 1)
  if (factors.length === 0 || !(ms <= MS_MAX))
    throw new MakefileError(
      place,
      `MS is ${quoteName(text)}; it must be a number of milliseconds up to ${MS_MAX}`,
    )
  return { inputs, ms }
}

/** Words of one shell command that may name input files; `-lz` names libz.a. */
function inputsOf(command: string): string[] {
  const plain = command
    .replace(/^[\s@+-]+/, '')
    .replace(/(?:>|\s-o\s|\s-D|-soname[,=])\s*\S*/g, ' ')
  const [program = '', ...args] = wordsIn(plain.replace(/["'<=,]/g, ' ')).filter(
    (word) => !KEYWORDS.has(word),
  )
  if (READS_NOTHING.has(program)) return []
  // A program without a slash is found through PATH.
  return (program.includes('/') ? [program, ...args] : args).map((word) =>
    word.startsWith('-l') ? `lib${word.slice(2)}.a` : word.replace(/^\.\//, ''),
  )
}
