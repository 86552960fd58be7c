/** A file that will be wanted: where it is, and how the browser is told. */
export interface Hint {
  readonly href: string
  readonly rel: 'modulepreload' | 'preload'
  readonly as?: 'fetch' | 'script' | 'style'
  /** Asked for when the stage is drawn: sooner it would take line and processor from what is wanted first. */
  readonly later?: boolean
}

/** What the built page knows of its own files. */
export interface Files {
  readonly gallery: readonly Hint[]
  readonly link: readonly Hint[]
  /** Of each scenario's document. */
  readonly documents: Readonly<Record<string, string>>
  /** The whole simulator. */
  readonly worker: string
  /** One that is sooner there, and the scenarios that it can run. */
  readonly opening: { readonly worker: string; readonly scenarios: readonly string[] }
}

/** A worker, and what it did before anybody listened. */
export interface StartedWorker {
  readonly worker: Worker
  word: 'spoke' | 'died' | undefined
}

/** What the head's script leaves to the page's code. */
export interface Ahead {
  /** Starts one more. */
  start(): Promise<StartedWorker>
  /** For a link, the one that is started at once. */
  first: Promise<StartedWorker> | null
  /** The code for those to come. */
  load(): Promise<Blob>
  /** The opening frame is seen: what begins before takes the processor from it. */
  readonly painted: Promise<void>
}

/**
 * The build writes the text of these two functions into the page's head (vite.config.ts), where they run before any file
 * has come. Each must stand alone. This one starts workers, the first of them at once for a link: its thread takes longer
 * to begin than the page's code to arrive.
 */
export function startAhead({ worker, opening }: Files): Ahead {
  interface ScriptUrls {
    createScriptURL(url: string): string
  }
  interface PolicyFactory {
    createPolicy(name: string, rules: ScriptUrls): ScriptUrls
  }
  const { trustedTypes } = globalThis as { trustedTypes?: PolicyFactory }
  const rules: ScriptUrls = {
    createScriptURL: (url) => {
      if (url.startsWith('blob:')) return url
      throw new TypeError('Only a worker of this page may be started.')
    },
  }
  const policy = trustedTypes?.createPolicy('one-machine', rules) ?? rules
  // From a blob, so that the worker runs in a sandboxed frame and under the page's content policy.
  const run = (script: Blob): StartedWorker => {
    const url = URL.createObjectURL(script)
    const its = new Worker(policy.createScriptURL(url))
    const started: StartedWorker = { worker: its, word: undefined }
    const spoke = (): void => {
      URL.revokeObjectURL(url)
      started.word ??= 'spoke'
    }
    const died = (event: Event): void => {
      event.preventDefault()
      started.word = 'died'
    }
    its.addEventListener('message', spoke, { once: true })
    its.addEventListener('error', died, { once: true })
    return started
  }
  const type = 'text/javascript'
  // As the browser has it: to make half a megabyte of text of it, and a blob of that, would keep the page waiting.
  let code: Promise<Blob> | null = null
  const load = (): Promise<Blob> => {
    code ??= fetch(worker).then((answer) => {
      if (!answer.ok) throw new Error(`the simulator’s code did not load (${answer.status})`)
      return answer.blob()
    })
    code.catch(() => {
      code = null
    })
    return code
  }
  // A link's worker fetches its code itself: its thread begins meanwhile, and the page has nothing to hand over.
  const [, scenario = ''] = /^#s=\d+p\.([a-z0-9-]+)@/.exec(location.hash) ?? []
  const its = opening.scenarios.includes(scenario) ? opening.worker : worker
  const urlOf = (file: string): string => JSON.stringify(new URL(file, document.baseURI).href)
  const there = "self.trustedTypes?.createPolicy('one-machine',{createScriptURL:u=>u})"
  const text = `const p=${there},load=u=>importScripts(p?p.createScriptURL(u):u);self.loadSimulator=()=>load(${urlOf(worker)});load(${urlOf(its)})`
  // In a tab that nobody sees nothing is painted.
  const painted = new Promise<void>((resolve) => {
    requestAnimationFrame(() => setTimeout(resolve))
    setTimeout(resolve, 120)
  })
  const first =
    location.hash.length > 1 ? painted.then(() => run(new Blob([text], { type }))) : null
  return { start: async () => run((await load()).slice(0, undefined, type)), first, load, painted }
}

/** Asks for the first files, which are not the same for a link and for the gallery. */
export function askAhead(ahead: Ahead, { gallery, link, documents }: Files): Ahead {
  const ask = ({ href, rel, as }: Hint): void => {
    const hint = document.createElement('link')
    hint.rel = rel
    if (as) hint.as = as
    hint.crossOrigin = ''
    hint.href = href
    document.head.append(hint)
  }
  if (!ahead.first) {
    for (const hint of gallery) ask(hint)
    return ahead
  }
  const [, scenario = ''] = /^#s=\d+p\.([a-z0-9-]+)@/.exec(location.hash) ?? []
  const its = Object.hasOwn(documents, scenario) ? documents[scenario] : undefined
  ahead.painted.then(() => {
    if (its) ask({ href: its, rel: 'modulepreload' })
    for (const hint of link) if (!hint.later) ask(hint)
  })
  const rest = (): void => {
    for (const hint of link) if (hint.later) ask(hint)
    // Another worker may be wanted when the line is gone; nothing else is to wait for its code.
    setTimeout(() => ahead.load().catch(() => undefined), 3000)
  }
  const afterStage = new PerformanceObserver((marks) => {
    if (marks.getEntriesByName('first-live-frame').length === 0) return
    afterStage.disconnect()
    rest()
  })
  // Where the worker was long in coming the line is slow, and what the page still needs must not wait for a drawing.
  const slowLineMs = 400
  ahead.first.then(({ worker }) => {
    const hear = ({ data }: MessageEvent<{ type: string }>): void => {
      const isDrawnNext = data.type === 'chunk'
      if (!isDrawnNext && data.type !== 'failed' && performance.now() < slowLineMs) return
      worker.removeEventListener('message', hear)
      if (isDrawnNext) afterStage.observe({ type: 'mark' })
      else rest()
    }
    worker.addEventListener('message', hear)
  })
  return ahead
}
