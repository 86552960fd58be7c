/** The kinds of line, with this system's operations and faults. Each is a button that begins such a line. */
import type { ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { faultNamed, hasFault } from '../../../scenario/text/keywords.ts'
import { usualCall } from '../../../simulation/trace/calls.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { ownHosts } from '../../store/modes/shell.ts'
import { shownState } from '../../store/runs/held.ts'

/** Each operation once, on the first machine that offers it. */
function operationLines(state: AppState): string[] {
  const { run, mode } = shownState(state)
  if (!run) return []
  const nameOf = machineNamer(lessonModelOf(run))
  if (mode.kind === 'shell') return ownHosts(run).map((host) => `${nameOf(host)} `)
  const all = Object.entries(run.setup.offers ?? {}).flatMap(([machine, offers]) =>
    offers.map((offer) => ({ name: offer.name, line: `${nameOf(machine)} ${usualCall(offer)}` })),
  )
  return all
    .filter((each) => each === all.find(({ name }) => name === each.name))
    .map(({ line }) => line)
}

/** A line that ends with a space is completed by the user. */
type Kind = readonly [name: string, lines: readonly string[], explanation?: string]

const KINDS: readonly Kind[] = [
  [
    'Machines',
    [
      'crash ',
      'restart ',
      'isolate ',
      'heal',
      'pause ',
      'slow ',
      'timeout ',
      'jump ',
      'drift ',
      'fail ',
      'replace ',
      'tear ',
    ],
  ],
  [
    'Messages',
    ['drop ', 'duplicate ', 'delay ', 'hold ', 'release '],
    'These go below the line that causes the message.',
  ],
  [
    'Order',
    ['meanwhile ', 'wait until ', 'wait 20 ms'],
    'Otherwise a line waits for the work above it.',
  ],
  ['Others', ['set ', 'compare ', 'title ', 'caption ', '# ']],
]

export function LineGuide({ onAdd }: { readonly onAdd: (words: string) => void }): ReactElement {
  const operations = useApp(useShallow(operationLines))
  const isShell = useApp((s) => s.mode.kind === 'shell')
  const setup = useApp((s) => shownState(s).run?.setup)
  const isOffered = (line: string): boolean => {
    const fault = faultNamed(line.trim())
    return !fault || (!!setup && hasFault(setup, fault))
  }
  const offered = KINDS.map(
    ([name, lines, ...rest]): Kind => [name, lines.filter(isOffered), ...rest],
  )
  const kinds: Kind[] = [[isShell ? 'Commands' : 'Operations', operations], ...offered]
  return (
    <dl className="line-guide">
      {kinds.map(([name, lines, explanation]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {lines.map((line) => (
              <button key={line} type="button" translate="no" onClick={() => onAdd(line)}>
                {line.replace(/ $/, '…')}
              </button>
            ))}
            {explanation ? <p>{explanation}</p> : null}
          </dd>
        </div>
      ))}
    </dl>
  )
}
