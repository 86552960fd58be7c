/** Which folder may import which, types included. src/tidy.test.ts denies everything else. */
import { readSystems } from '../../../scripts/lib/systems.mjs'

interface Permission {
  /** Folders, or files without their extension, besides the folder itself and `base`. A star matches one name. */
  readonly imports: readonly string[]
  readonly packages?: readonly string[]
  /** From these, only types may be imported. */
  readonly types?: readonly string[]
}

/** For each system, the systems whose models its own model uses. */
export const DEPENDENCIES: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  readSystems().map(({ name, dependencies }) => [name, dependencies]),
)

const machine = ['trace', 'engine', 'hardware', 'kernel']
const data = [
  'trace',
  'python',
  'protocol',
  'document',
  'analysis',
  'lab',
  'search/results',
  'what-if/results',
  'experiment',
  'share',
  'upgrade',
  'export',
  'marking',
]
const runner = [...machine, ...data, 'checks', 'metrics', 'runner']
const makefile = ['systems/make/makefile', 'systems/make/intake']
const inPage = (...folders: string[]): string[] => folders.map((folder) => `ui/${folder}`)

/** The page's folders, in the order drawing, store, features, screens. Each may import its own layer and those before it. */
const DRAWING = inPage('picture', 'controls', 'theme')
const STORE = inPage('store')
const FEATURES = inPage(
  ...['act', 'annotate', 'challenge', 'chrome', 'course', 'dialogs', 'disks', 'editor', 'embed'],
  ...[
    'experiment',
    'gallery',
    'glossary',
    'inside',
    'inspector',
    'keyboard',
    'lab',
    'lecture',
    'loading',
  ],
  ...[
    'marking',
    'more',
    'own-scenario',
    'parameters',
    'presenter',
    'protocol',
    'sandbox',
    'share',
    'still',
    'story',
    'syllabus',
    'text-page',
    'thumbs',
  ],
  ...['timeline', 'transport', 'viewer', 'what-if'],
)
const workerClients = [
  'worker/client',
  'worker/client-early-runs',
  'worker/client-lesson',
  'worker/client-pool',
  'worker/messages',
  'worker/start',
]
const page = {
  imports: [...data, ...workerClients, ...DRAWING, ...STORE, ...FEATURES],
  packages: [
    'react',
    'react/*',
    'react-dom',
    'react-dom/*',
    'd3-*',
    'zustand',
    'zustand/*',
    'virtual:*',
    'uqr',
    '@floating-ui/react',
    '@dagrejs/dagre',
    'minisearch',
    'stemmer',
    'dequal',
    '@exodus/bytes/*',
  ],
}

/** Besides `model/extension`, these extend the kernel and so may import its internals. */
const EXTENSION_PARTS: Readonly<Record<string, readonly string[]>> = {
  routing: ['model/encapsulation'],
  rpc: ['model/transport'],
  shell: ['model/system-calls'],
}

function systemPermissions(name: string, dependencies: readonly string[]): [string, Permission][] {
  const parser = name === 'make' ? makefile : []
  const models = [name, ...dependencies].map((each) => `systems/${each}/model`)
  const extensions = ['model/extension', ...(EXTENSION_PARTS[name] ?? [])]
  const folders: Record<string, Permission> = {
    records: { imports: ['trace'] },
    model: { imports: ['trace', 'python', 'kernel/api', ...parser, ...models] },
    ...Object.fromEntries(
      extensions.map((path) => [path, { imports: [...machine, 'python', ...models] }]),
    ),
    // A check that shared code with the model would share its mistakes.
    checks: { imports: ['trace', 'checks', 'systems/*/checks'] },
    metrics: { imports: ['trace', 'metrics', 'systems/*/metrics'] },
    analysis: { imports: ['trace', 'analysis', 'systems/*/analysis'] },
    scenarios: { imports: ['trace', 'document', 'systems/*/scenarios'] },
    'case-studies': { imports: ['trace', 'document'] },
    view: {
      ...page,
      imports: [...page.imports, ...parser, 'systems/*/analysis', 'systems/*/view'],
    },
  }
  return Object.entries(folders).map(([folder, permission]) => [
    `systems/${name}/${folder}`,
    permission,
  ])
}

const layer = (
  folders: readonly string[],
  imports: readonly string[],
): Record<string, Permission> =>
  Object.fromEntries(folders.map((each) => [each, { ...page, imports: [...imports, 'registry'] }]))

/** The longest matching key is a file's permission. Code that may import `trace` may also import any system's records. */
export const ALLOWED_IMPORTS: Readonly<Record<string, Permission>> = {
  base: { imports: [] },
  'base/nearest': { imports: [], packages: ['leven'] },
  trace: { imports: ['registry/generated/records'] },
  engine: { imports: ['trace'] },
  hardware: { imports: ['trace', 'engine'] },
  kernel: { imports: machine },
  python: { imports: [], packages: ['@lezer/python', '@lezer/common'] },
  protocol: {
    imports: ['trace', 'engine', 'python'],
    packages: ['valibot'],
  },
  document: {
    imports: ['trace', 'engine', 'python', 'protocol/load', 'protocol/model', 'upgrade/scenario'],
    packages: ['valibot'],
  },
  checks: { imports: ['trace'] },
  metrics: { imports: ['trace'] },
  analysis: { imports: ['trace', 'registry/analysis', 'registry/generated/descriptions'] },
  'analysis/lesson/description': { imports: ['trace', 'analysis', 'registry/protocols'] },
  lab: { imports: ['trace', 'document', 'analysis'] },
  'lab/csv': { imports: [], packages: ['papaparse'] },
  experiment: { imports: ['trace', 'document', 'analysis'] },
  export: { imports: ['trace', 'analysis'], packages: ['fflate'] },
  'search/results': { imports: ['trace', 'document', 'analysis', 'lab'], types: ['experiment'] },
  'what-if/results': { imports: ['trace', 'document', 'analysis'], types: ['experiment'] },
  'search/random': { imports: ['trace', 'engine', 'document', 'analysis'] },
  share: {
    imports: ['trace', 'engine', 'document', 'protocol/load', 'python/errors', 'upgrade'],
    packages: ['valibot', 'fflate', 'diff', '@scure/base'],
  },
  upgrade: { imports: ['trace', 'document', 'share', 'analysis/matching'] },
  marking: {
    imports: [
      'python',
      'protocol',
      'analysis',
      'trace',
      'document',
      'lab',
      'search/results',
      'share',
      'upgrade',
    ],
    packages: [
      'papaparse',
      'fflate',
      'htmlparser2',
      'diff',
      '@zip.js/zip.js/*',
      'iconv-lite',
      '@exodus/bytes/*',
      '@scure/base',
    ],
  },
  runner: { imports: [...runner, 'registry/simulation', 'registry/programs'] },
  search: { imports: [...runner, 'registry/simulation', 'registry/mutants'] },
  'what-if': { imports: [...runner, 'search', 'registry/lessons'] },
  practice: { imports: [...runner, 'what-if'] },
  worker: { imports: [...runner, 'search', 'what-if', 'registry/simulation'] },
  cli: {
    imports: [...runner, 'search', 'what-if', 'practice', ...makefile, 'registry'],
    packages: ['node:*', 'serve-static', 'compression', '@exodus/bytes/*'],
  },
  ...layer(DRAWING, [...data, ...DRAWING]),
  ...layer(STORE, [...data, ...workerClients, ...DRAWING]),
  ...layer(FEATURES, page.imports),
  // The screens. The editor's preview is one, and the list of the parts that load on demand names them all.
  ...layer(['ui', 'ui/editor/preview', 'ui/loading/parts'], [...page.imports, 'ui']),
  'ui/editor': {
    imports: [...page.imports, 'registry', 'runner/vocabulary'],
    packages: [...page.packages, '@codemirror/*', '@lezer/highlight'],
  },
  'ui/share/deck': {
    imports: [...page.imports, 'registry'],
    packages: [...page.packages, 'pptxgenjs', 'fflate'],
  },
  'ui/protocol': {
    imports: [...page.imports, 'protocol/load', 'python/errors', 'python/builtins'],
    packages: [...page.packages, '@codemirror/*', '@lezer/highlight'],
  },
  // An audit that shared code with the explainer or the renderer would share their mistakes.
  'testing/audit': { imports: ['trace'], types: ['document', 'analysis', 'experiment', 'ui'] },
  registry: { imports: [...runner, 'systems', 'upgrade'] },
  'registry/generated/records': { imports: ['systems/*/records'] },
  'registry/generated/analysis': { imports: ['systems/*/analysis'] },
  'registry/generated/descriptions': { imports: ['systems/*/analysis'] },
  'registry/analysis': { imports: ['analysis', 'registry/generated/analysis'] },
  'registry/views': { imports: ['ui', 'systems/*/view'] },
  'systems/make/makefile': { imports: [] },
  'systems/make/intake': { imports: ['trace', 'document', ...makefile] },
  ...Object.fromEntries(
    Object.entries(DEPENDENCIES).flatMap(([name, uses]) => systemPermissions(name, uses)),
  ),
}

/** The page may not load these, even indirectly. It gets documents and check labels as data. */
export const NOT_IN_PAGE = [
  'hardware',
  'kernel',
  'runner',
  'protocol/cluster.ts',
  'checks',
  'systems/*/model',
  'systems/*/checks',
  'document/bibliography',
  'upgrade/exercises',
  'upgrade/former-places.ts',
  'registry/catalogue.ts',
  'registry/generated/scenarios.ts',
]
export const PAGE = ['ui', 'systems/*/view', 'registry/views.ts']
/** All other code must be deterministic. `what-if` and `practice` wait for the systems' descriptions, and an old answer for the editions or the library, which are loaded on demand. */
export const IMPURE = [
  ...PAGE,
  'worker',
  'cli',
  'marking',
  'what-if',
  'practice',
  'upgrade/current-exercise.ts',
  'upgrade/former-opening.ts',
]
