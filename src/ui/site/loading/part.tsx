/** A component that loads on demand. Not React.lazy: Suspense delays what it reveals by up to 300 ms. */
import { type ComponentType, type ReactElement, type ReactNode, useEffect, useState } from 'react'
import { Boundary, LoadFailure } from './boundary.tsx'

export interface Part<Props extends object> {
  (props: Props): ReactElement
  /** Loads it before it is drawn. */
  ahead(): Promise<void>
}

export function part<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  placeholder: ReactNode = null,
  failure: ReactNode = <LoadFailure />,
): Part<Props> {
  let Loaded: ComponentType<Props> | null = null
  // A failure is final: a second attempt could bring the script without its style sheet.
  let loading: Promise<ComponentType<Props>> | undefined
  const ahead = async (): Promise<void> => {
    loading ??= load()
    Loaded = await loading
  }
  // biome-ignore lint/correctness/noComponentHookFactories: it is made once, at the top level of a module
  function Part(props: Props): ReactNode {
    const [state, setState] = useState(Loaded ? 'loaded' : 'loading')
    useEffect(() => {
      ahead().then(
        () => setState('loaded'),
        () => setState('failed'),
      )
    }, [])
    if (Loaded) return <Loaded {...props} />
    return state === 'failed' ? failure : placeholder
  }
  // biome-ignore lint/correctness/noComponentHookFactories: as above
  const Safe = (props: Props): ReactElement => (
    <Boundary>
      <Part {...props} />
    </Boundary>
  )
  return Object.assign(Safe, { ahead })
}
