import type { ReactElement } from 'react'
import type { Definition } from './terms.ts'

export function Definitions({ of }: { readonly of: readonly Definition[] }): ReactElement | null {
  return of.length === 0 ? null : (
    <dl className="definitions">
      {of.map(({ name, definition }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{definition}</dd>
        </div>
      ))}
    </dl>
  )
}
