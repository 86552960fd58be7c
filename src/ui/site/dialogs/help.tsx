import { Fragment, type ReactElement, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { Legend } from '../../drawing/picture/legend.tsx'
import { GlossaryList } from '../../lesson/glossary/glossary-list.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import type { Theme } from '../../store/first-theme.ts'
import { SiteLinks } from '../chrome/site-links.tsx'
import { KEYS } from '../keyboard/keyboard.ts'
import { Dialog } from './dialog.tsx'

const THEMES: readonly Theme[] = ['light', 'dark', 'projector']

const PAGES = { Keys, Legend, Glossary: GlossaryList }
type PageName = keyof typeof PAGES

export function HelpDialog(): ReactElement {
  const [shown, show] = useState<PageName>('Keys')
  const Page = PAGES[shown]
  return (
    <Dialog title="Keys and help" wide>
      <SiteLinks />
      <div className="row" role="group" aria-label="Help pages">
        {(Object.keys(PAGES) as PageName[]).map((name) => (
          <Button
            key={name}
            look={name === shown ? 'solid' : 'line'}
            aria-pressed={name === shown}
            onClick={() => show(name)}
          >
            {name}
          </Button>
        ))}
      </div>
      <Page />
    </Dialog>
  )
}

function Keys(): ReactElement {
  const store = useAppStore()
  const singleKeys = useApp((s) => s.singleKeys)
  const theme = useApp((s) => s.theme)
  return (
    <>
      <label className="tickbox">
        <input
          type="checkbox"
          checked={singleKeys}
          onChange={(event) => store.getState().setSingleKeys(event.target.checked)}
        />
        Enable single-key shortcuts
      </label>
      <div className="row">
        <span>Theme</span>
        {THEMES.map((each) => (
          <Button
            key={each}
            look={each === theme ? 'solid' : 'line'}
            aria-pressed={each === theme}
            onClick={() => store.getState().setTheme(each)}
          >
            {each}
          </Button>
        ))}
      </div>
      <table className="keys">
        <tbody>
          {KEYS.map(({ shown, does }) => (
            <tr key={does}>
              <th scope="row">
                {shown.map((key) => (
                  <Fragment key={key}>
                    <kbd>{key}</kbd>{' '}
                  </Fragment>
                ))}
              </th>
              <td>{does}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}
