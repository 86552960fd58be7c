/** The filters of the gallery's lessons. */
import type { ReactElement } from 'react'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { gallery } from '../loading/library.ts'
import { Menu } from '../more/menu.tsx'
import { usePath } from './path.ts'
import { useGallery } from './state.ts'
import { hasTasks, TASK_KINDS } from './tasks.tsx'

export interface Filter {
  readonly label: string
  readonly keeps: (entry: GalleryEntry) => boolean
  /** The practice, challenges and exercises are listed before the lessons. */
  readonly listsTasks?: boolean
}

const SHORT_MINUTES = 6

export const ALL: Filter = { label: 'All', keeps: () => true }
const IN_ROW: readonly Filter[] = [
  ALL,
  {
    label: 'Test yourself',
    keeps: (entry) => TASK_KINDS.some((kind) => hasTasks(entry, kind)),
    listsTasks: true,
  },
]
const IN_MENU: readonly Filter[] = [
  { label: `Under ${SHORT_MINUTES} min`, keeps: ({ minutes }) => minutes < SHORT_MINUTES },
  { label: 'With a faulty variant', keeps: ({ pair }) => pair },
  { label: 'With published results', keeps: ({ published }) => published },
]
const FILTERS = [...IN_ROW, ...IN_MENU]

export const useFilter = (): Filter => useGallery(({ filter }) => FILTERS[filter] ?? ALL)

const select = (filter: Filter): void => useGallery.setState({ filter: FILTERS.indexOf(filter) })

export function Filters(): ReactElement {
  const current = useFilter()
  const path = usePath()
  const isInMenu = IN_MENU.includes(current)
  return (
    <div className="filters" role="group" aria-label="Show">
      {IN_ROW.map((filter) => (
        <Button
          key={filter.label}
          look={filter === current ? 'solid' : 'line'}
          aria-pressed={filter === current}
          onClick={() => select(filter)}
        >
          {filter === ALL && !path ? `All ${gallery.length} lessons` : filter.label}
        </Button>
      ))}
      <Menu label={isInMenu ? current.label : 'Filter'} look={isInMenu ? 'solid' : 'line'}>
        {(close) => (
          <div>
            {IN_MENU.map((filter) => (
              <Button
                key={filter.label}
                aria-pressed={filter === current}
                onClick={() => {
                  close()
                  select(filter)
                }}
              >
                {filter.label}
              </Button>
            ))}
          </div>
        )}
      </Menu>
    </div>
  )
}
