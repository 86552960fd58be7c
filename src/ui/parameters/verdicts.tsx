import type { ReactElement } from 'react'
import { verdictsOf } from './card-words.ts'
import type { Curve } from './curve-runs.ts'

export function Verdicts({ curve }: { readonly curve: Curve }): ReactElement[] {
  return verdictsOf(curve).map(({ text, sign }) => (
    <p key={text} className="card-verdict" data-sign={sign}>
      {text}
    </p>
  ))
}
