/** `sim practice`: a lesson's practice questions with their answers, and a link to those that are named. */
import { withoutMarks } from '../analysis/wording/marks.ts'
import { poolOf } from '../many-runs/practice/pool.ts'
import type { Pool, PoolQuestion } from '../scenario/document/story/practice.ts'
import { findQuestion } from '../scenario/document/story/practice-round.ts'
import { libraryDocument, practices } from '../scenario/registry/catalogue.ts'
import { formatPreset } from '../sharing/links/preset.ts'
import { signLink } from '../sharing/links/signed.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { Printed } from './lab.ts'
import { PRACTICE_USAGE } from './usage.ts'

function linesOf({ name, step, prediction }: PoolQuestion): string[] {
  const choices = prediction.choices.map(
    ({ text, correct }, i) => `  ${i + 1}. ${text}${correct ? ' (correct)' : ''}`,
  )
  const { question, because = '' } = prediction
  return [
    `${name} (${step.id}): ${step.title}`,
    `${step.text} ${question}`,
    ...choices,
    because,
    '',
  ]
}

function questionNamed(pool: Pool, name: string, lesson: string): PoolQuestion {
  const question = findQuestion(pool, name)
  if (question) return question
  throw new BadInput(
    `“${lesson}” has no question “${name}”. To list them, run: sim practice ${lesson}`,
  )
}

export async function practice(argv: readonly string[]): Promise<Printed> {
  const [id, ...rest] = argv
  if (id === undefined || rest.some((word) => word.startsWith('-')))
    throw new BadInput(`Usage: ${PRACTICE_USAGE}`)
  const [document, questions] = [libraryDocument(id), practices[id]]
  if (!document || !questions) {
    const ids = Object.keys(practices).join(', ')
    throw new BadInput(`There is no practice for “${id}”. These lessons have it: ${ids}.`)
  }
  const pool = await poolOf(document, questions)
  const names = rest.flatMap((word) => word.split(',')).filter(Boolean)
  const named = [...new Set(names.map((name) => questionNamed(pool, name, id)))]
  const text = withoutMarks((named.length > 0 ? named : pool).flatMap(linesOf).join('\n'))
  if (named.length === 0) return { text, status: 0 }
  const round = {
    scenario: `${id}@${document.revision}`,
    practice: named.map(({ step }) => step.id).join(),
  }
  const link = signLink(`p.${formatPreset(round)}`)
  return {
    text: `${text}\nTo open this round, add this to the address of your site:\n${link}`,
    status: 0,
  }
}
