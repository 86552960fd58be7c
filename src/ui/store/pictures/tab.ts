/** The tab that is drawn. It needs the levels, which the gallery's first load must not include. */
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../app-state.ts'
import { onlyTab } from '../inside/level-here.ts'
import { answerHere } from '../modes/mode.ts'
import { hasWire } from '../runs/on-screen.ts'
import { isRound } from '../scenario.ts'
import { questionHere } from '../story/questions.ts'
import { stepHere } from '../story/steps.ts'
import { isProtocolTab, type ProtocolTab } from './protocol-tabs.ts'

/** Empty if the run on screen has no such tab. */
export function figuresOfTab(
  { document, run }: Pick<AppState, 'document' | 'run'>,
  tab: ProtocolTab,
): string[] {
  if (tab === 'rules') return run?.setup.rules ? [RULES_FIGURE] : []
  return document?.view?.states?.filter((name) => lessonModelOf(run)?.figures.has(name)) ?? []
}

export const hasTab = (state: AppState, tab: ProtocolTab): boolean =>
  figuresOfTab(state, tab).length > 0

const isBeforeAnswer = (state: AppState): boolean =>
  questionHere(state) !== null && !answerHere(state)

/** Practice applies the rules, so its questions show them, but not who follows which. */
export const offersPlainRules = (state: AppState): boolean =>
  isRound(state) && isBeforeAnswer(state) && hasTab(state, 'rules')

/** Rules and states give answers away, so an open question has its step's own picture, or tab. */
export const withholdsProtocol = (state: AppState, tab: ProtocolTab): boolean =>
  isBeforeAnswer(state) &&
  !(tab === 'rules' && offersPlainRules(state)) &&
  !isProtocolTab(stepHere(state)?.tab ?? 'diagram')

/** These panes have pictures of their own. */
export const coversProtocol = ({ pane }: AppState): boolean => pane === 'why' || pane === 'run'

/** A run without a cable shows its timeline in place of the wire, and one without rules or states its diagram. */
export function tabHere(state: AppState): AppState['tab'] {
  const tab = onlyTab(state) ?? state.tab
  if (isProtocolTab(tab))
    return hasTab(state, tab) && !withholdsProtocol(state, tab) && !coversProtocol(state)
      ? tab
      : 'diagram'
  return tab === 'wire' && !onlyTab(state) && !hasWire(state) ? 'timeline' : tab
}
