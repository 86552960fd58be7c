/** The spans of the declared transactions. In a shell session, each also has labels for when it is too short to divide. */
import type { RecordIndex } from '../../simulation/trace/record.ts'
import {
  type DeclaredBar,
  duringQuestion,
  type Phase,
  SIGNS,
  type Stretch,
} from '../lesson/declared-bar.ts'
import type { Tone } from '../lesson/figure.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { overWholeBar, withReason } from '../lesson/whole-bar.ts'
import { declaredSpan } from './declared-tracks.ts'
import type { Look, Span, Stage } from './track.ts'

function transactionStage(
  at: RecordIndex,
  { transaction: name, subject, files, word, reason, isRetry }: Phase,
  tone: Tone,
  isFirst: boolean,
  isMark = false,
): Stage {
  const brief = `${name}${files && !isMark ? ` ${files}` : ''}${SIGNS[tone] ?? ''}`
  const briefest = `${name}${SIGNS[tone] ?? ''}`
  const lookOf = (said: string): Pick<Look, 'label' | 'forms'> => {
    const words = withReason(said, reason)
    const full = `${subject} · ${words}`
    return {
      label: full,
      forms: [
        full,
        `${name} · ${words}`,
        words,
        ...(SIGNS[tone] ? [brief, briefest] : []),
        ...(SIGNS[tone] && isRetry ? [`retry${SIGNS[tone]}`] : []),
      ],
    }
  }
  return { at, tone, brief, briefest, ...lookOf(word), whole: lookOf(overWholeBar(word, isFirst)) }
}

/** The mark that stands for a server's part in a short commit. */
export const withPhases = (item: Item): Span & Look => ({
  ...item,
  stages: item.stages?.flatMap(({ at, phase, tone, alias }) =>
    phase ? { ...transactionStage(at, phase, tone, at <= item.at, item.isSummary), alias } : [],
  ),
})

function sessionSpan(bar: DeclaredBar): Span & Look {
  const { name, stretches, end, commitPoint } = bar
  const stagesOf = (all: readonly Stretch[]): Stage[] =>
    all.flatMap(({ at, phase, tone, aliases }, i) =>
      phase ? { ...transactionStage(at, phase, tone, i === 0), alias: aliases?.[0] } : [],
    )
  return {
    at: stretches[0]?.at ?? end,
    end,
    commitPoint,
    label: name,
    tone: 'timer',
    stages: stagesOf(stretches),
    stagesDuringQuestion: () => stagesOf(duringQuestion(bar)),
  }
}

export function transactionSpans({ bars, unfolded }: LessonModel): (Span & Look)[] {
  const all = bars().filter(({ kind }) => kind === 'transaction')
  if (!all[0]?.stretches[0]?.phase) return all.map(declaredSpan)
  // The chart of one command has only that command's transactions.
  const shown = new Set(unfolded.all.filter(({ node }) => node.isTrack).map(({ at }) => at))
  return all.filter(({ stretches: [first] }) => first && shown.has(first.at)).map(sessionSpan)
}
