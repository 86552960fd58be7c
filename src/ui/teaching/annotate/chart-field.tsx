/** Chooses a step's chart: one of the Diagram's figures, or another tab. */
import type { ReactElement } from 'react'
import { capital } from '../../../analysis/wording/names.ts'
import type { AnnotatedStep } from '../../../scenario/document/schema/annotation-schema.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { SelectField } from '../../drawing/controls/fields.tsx'
import { hasShell } from '../../lesson/story/system-panels.tsx'
import type { Tab } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { isTimed } from '../../store/pictures/chart.ts'
import { hasTab } from '../../store/pictures/tab.ts'
import { hasWire } from '../../store/runs/on-screen.ts'
import { figureOptions } from './picture-form.tsx'
import { RulePartField } from './rule-part-field.tsx'

interface Props {
  readonly step: AnnotatedStep
  readonly figures: readonly string[]
  /** The figure of a step that names none. */
  readonly usual: string
  readonly onChange: (step: AnnotatedStep) => void
}

/** The rules have their own tab, and only stored steps show the shell's activity. */
const UNLISTED = [RULES_FIGURE, 'activity']
/** The shell has tabs for these figures. */
const SHELL_NAMES: Readonly<Record<string, string>> = { sequence: 'Diagram', replicas: 'Files' }
const TAB = 'tab:'

export function ChartField({ step, figures, usual, onChange }: Props): ReactElement {
  const store = useAppStore()
  const { tab = 'diagram', figure = usual } = step
  const isShell = useApp(hasShell)
  const isOffered = {
    rules: useApp((s) => hasTab(s, 'rules')),
    states: useApp((s) => hasTab(s, 'states')),
    timeline: true,
    wire: useApp(hasWire),
  }
  const tabs = Object.entries(isOffered).flatMap(([name, is]) => (is || name === tab ? name : []))
  const unlisted = [...UNLISTED, ...(isOffered.states ? ['states'] : [])]
  const listed = figures.filter((name) => name === figure || !unlisted.includes(name))
  const choose = (value: string): void => {
    const chosen = value.startsWith(TAB) ? (value.slice(TAB.length) as Tab) : 'diagram'
    const chart = {
      tab: chosen,
      figure: chosen === 'diagram' ? value : isTimed(chosen) ? 'sequence' : figure,
    }
    onChange({ ...step, ...chart })
    store.setState({ tab: chosen, figure: null })
  }
  return (
    <>
      <SelectField
        label="Figure"
        value={tab === 'diagram' ? figure : TAB + tab}
        options={[
          ...figureOptions(listed).map(
            ([name, label]) => [name, (isShell && SHELL_NAMES[name]) || label] as const,
          ),
          ...tabs.map((name) => [TAB + name, capital(name)] as const),
        ]}
        onChange={choose}
      />
      <RulePartField step={step} onChange={onChange} />
    </>
  )
}
