/** A part of the screen that is mounted in its turn, after the stage has been drawn. */
import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react'
import { layOutInTurn } from './frame.ts'
import { inItsTurn } from './turns.ts'

export function Later({ children }: { readonly children: ReactNode }): ReactNode {
  const [here, come] = useState(false)
  useEffect(() => inItsTurn(() => come(true)), [])
  useLayoutEffect(() => {
    if (here) layOutInTurn()
  }, [here])
  return here ? children : null
}
