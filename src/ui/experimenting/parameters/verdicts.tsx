import type { ReactElement } from 'react'
import type { Verdict } from './card-words.ts'

export function Verdicts({ verdicts }: { readonly verdicts: readonly Verdict[] }): ReactElement[] {
  return verdicts.map(({ text, sign }) => (
    <p key={text} className="card-verdict" data-sign={sign}>
      {text}
    </p>
  ))
}
