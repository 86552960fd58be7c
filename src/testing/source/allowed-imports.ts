/** Which folder may import which, types included. tidy.test.ts denies everything else. */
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

/** The folders of src, as its README lists them. Each may import only from those before it. */
export const LAYERS = [
  'base',
  'simulation',
  'scenario',
  'analysis',
  'systems',
  'explanation',
  'sharing',
  'many-runs',
  'worker',
  'ui',
  'cli',
  'testing',
]

const machine = [
  'simulation/trace',
  'simulation/engine',
  'simulation/hardware',
  'simulation/kernel',
]
const data = [
  'simulation/trace',
  'simulation/python',
  'simulation/protocol',
  'scenario/document',
  'scenario/text',
  'scenario/examples',
  'analysis',
  'many-runs/lab',
  'many-runs/search/results',
  'many-runs/text/results',
  'many-runs/what-if/results',
  'explanation',
  'scenario/upgrade',
  'sharing',
  'many-runs/marking',
]
const runner = ['simulation', ...data, 'scenario/runner']
const makefile = ['systems/make/makefile', 'systems/make/intake']

/** The page's layers are drawing, the store, these features and the screens. Each may import its own and those before it. */
const FEATURES = ['views', 'lesson', 'experimenting', 'teaching', 'authoring', 'site'].map(
  (folder) => `ui/${folder}`,
)
const workerClients = [
  'worker/client',
  'worker/client-early-runs',
  'worker/client-lesson',
  'worker/client-pool',
  'worker/client-text',
  'worker/messages',
  'worker/start',
]
const page = {
  imports: [...data, ...workerClients, 'ui/drawing', 'ui/store', ...FEATURES],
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
    records: { imports: ['simulation/trace'] },
    model: {
      imports: [
        'simulation/trace',
        'simulation/python',
        'simulation/kernel/api',
        ...parser,
        ...models,
      ],
    },
    ...Object.fromEntries(
      extensions.map((path) => [path, { imports: [...machine, 'simulation/python', ...models] }]),
    ),
    // A check that shared code with the model would share its mistakes.
    checks: { imports: ['simulation/trace', 'simulation/checks', 'systems/*/checks'] },
    metrics: { imports: ['simulation/trace', 'simulation/metrics', 'systems/*/metrics'] },
    analysis: { imports: ['simulation/trace', 'analysis', 'systems/*/analysis'] },
    scenarios: { imports: ['simulation/trace', 'scenario/document', 'systems/*/scenarios'] },
    'case-studies': { imports: ['simulation/trace', 'scenario/document'] },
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
  Object.fromEntries(
    folders.map((each) => [each, { ...page, imports: [...imports, 'scenario/registry'] }]),
  )

/** The longest matching key is a file's permission. Code that may import `trace` may also import any system's records. */
export const ALLOWED_IMPORTS: Readonly<Record<string, Permission>> = {
  base: { imports: [] },
  'base/nearest': { imports: [], packages: ['leven'] },
  'simulation/trace': { imports: ['scenario/registry/generated/records'] },
  'simulation/engine': { imports: ['simulation/trace'] },
  'simulation/hardware': { imports: ['simulation/trace', 'simulation/engine'] },
  'simulation/kernel': { imports: machine },
  'simulation/python': { imports: [], packages: ['@lezer/python', '@lezer/common'] },
  'simulation/protocol': {
    imports: ['simulation/trace', 'simulation/engine', 'simulation/python'],
    packages: ['valibot'],
  },
  'scenario/document': {
    imports: [
      'simulation/trace',
      'simulation/engine',
      'simulation/python',
      'simulation/protocol/load',
      'simulation/protocol/model',
      'scenario/upgrade/scenario',
    ],
    packages: ['valibot'],
  },
  'scenario/text': { imports: ['simulation/trace', 'scenario/document'] },
  'simulation/checks': { imports: ['simulation/trace'] },
  'simulation/metrics': { imports: ['simulation/trace'] },
  analysis: {
    imports: [
      'simulation/trace',
      'scenario/registry/analysis',
      'scenario/registry/generated/descriptions',
    ],
  },
  'analysis/lesson/description': {
    imports: ['simulation/trace', 'analysis', 'scenario/registry/protocols'],
  },
  'many-runs/lab': { imports: ['simulation/trace', 'scenario/document', 'analysis'] },
  'many-runs/lab/run-requests': { imports: [...runner, 'many-runs/lab'] },
  'many-runs/lab/csv': { imports: [], packages: ['papaparse'] },
  explanation: { imports: ['simulation/trace', 'scenario/document', 'analysis'] },
  'sharing/export': { imports: ['simulation/trace', 'analysis'], packages: ['fflate'] },
  'many-runs/search/results': {
    imports: ['simulation/trace', 'scenario/document', 'analysis', 'many-runs/lab'],
    types: ['explanation'],
  },
  'many-runs/what-if/results': {
    imports: ['simulation/trace', 'scenario/document', 'analysis'],
    types: ['explanation'],
  },
  'many-runs/text/results': {
    imports: [
      'simulation/trace',
      'scenario/document',
      'scenario/text',
      'analysis',
      'explanation/picture-by-hand',
      'sharing/links',
    ],
    types: ['explanation'],
  },
  'many-runs/search/random': {
    imports: ['simulation/trace', 'simulation/engine', 'scenario/document', 'analysis'],
  },
  'sharing/links': {
    imports: [
      'simulation/trace',
      'simulation/engine',
      'scenario/document',
      'scenario/text',
      'simulation/protocol/load',
      'simulation/python/errors',
      'scenario/upgrade',
      'sharing/upgrade',
    ],
    packages: ['valibot', 'fflate', 'diff', '@scure/base'],
  },
  'scenario/examples': { imports: [] },
  'scenario/upgrade': { imports: ['simulation/trace', 'scenario/document'] },
  'sharing/upgrade': {
    imports: ['simulation/trace', 'scenario/document', 'scenario/upgrade', 'sharing/links'],
  },
  'many-runs/marking': {
    imports: [
      'simulation/python',
      'simulation/protocol',
      'analysis',
      'simulation/trace',
      'scenario/document',
      'many-runs/lab',
      'many-runs/search/results',
      'sharing/links',
      'sharing/upgrade',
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
  'scenario/runner': {
    imports: [
      'simulation',
      'scenario/document',
      'scenario/registry/simulation',
      'scenario/registry/programs',
    ],
  },
  'many-runs/search': {
    imports: [...runner, 'scenario/registry/simulation', 'scenario/registry/mutants'],
  },
  'many-runs/what-if': { imports: [...runner, 'many-runs/search', 'scenario/registry/lessons'] },
  'many-runs/practice': { imports: [...runner, 'many-runs/what-if'] },
  'many-runs/text': {
    imports: [
      ...runner,
      'many-runs/what-if',
      'scenario/registry/simulation',
      'scenario/registry/lessons',
    ],
  },
  worker: {
    imports: [
      ...runner,
      'many-runs/search',
      'many-runs/what-if',
      'many-runs/text',
      'scenario/registry/simulation',
    ],
  },
  cli: {
    imports: [
      ...runner,
      'many-runs/search',
      'many-runs/what-if',
      'many-runs/practice',
      'many-runs/text',
      ...makefile,
      'scenario/registry',
      'ui/site/loading/encoding-problem',
    ],
    packages: ['node:*', 'serve-static', 'compression', '@exodus/bytes/*'],
  },
  'cli/draw': {
    imports: [...runner, 'cli', 'many-runs/what-if', 'ui/teaching/share/figure'],
    packages: ['node:*', 'react-dom/server'],
  },
  ...layer(['ui/drawing'], data),
  ...layer(['ui/store'], [...data, ...workerClients, 'ui/drawing']),
  ...layer(FEATURES, page.imports),
  // The screens. The editor's preview is one, and the list of the parts that load on demand names them all.
  ...layer(['ui', 'ui/authoring/editor/preview', 'ui/site/loading/parts'], [...page.imports, 'ui']),
  'ui/authoring/editor': {
    imports: [...page.imports, 'scenario/registry', 'scenario/runner/vocabulary'],
    packages: [...page.packages, '@codemirror/*', '@lezer/highlight'],
  },
  'ui/authoring/scenario-text': {
    imports: page.imports,
    packages: [...page.packages, '@codemirror/*', 'diff'],
  },
  'ui/teaching/share/deck': {
    imports: [...page.imports, 'scenario/registry'],
    packages: [...page.packages, 'pptxgenjs', 'fflate'],
  },
  'ui/authoring/protocol': {
    imports: [
      ...page.imports,
      'simulation/protocol/load',
      'simulation/python/errors',
      'simulation/python/builtins',
    ],
    packages: [...page.packages, '@codemirror/*', '@lezer/highlight'],
  },
  // An audit that shared code with the explainer or the renderer would share their mistakes.
  'testing/audit': {
    imports: ['simulation/trace'],
    types: ['scenario/document', 'analysis', 'explanation', 'ui'],
  },
  'scenario/registry': { imports: [...runner, 'systems'] },
  'scenario/registry/generated/records': { imports: ['systems/*/records'] },
  'scenario/registry/generated/analysis': { imports: ['systems/*/analysis'] },
  'scenario/registry/generated/descriptions': { imports: ['systems/*/analysis'] },
  'scenario/registry/analysis': { imports: ['analysis', 'scenario/registry/generated/analysis'] },
  'scenario/registry/views': { imports: ['ui', 'systems/*/view'] },
  'systems/make/makefile': { imports: [] },
  'systems/make/intake': { imports: ['simulation/trace', 'scenario/document', ...makefile] },
  ...Object.fromEntries(
    Object.entries(DEPENDENCIES).flatMap(([name, uses]) => systemPermissions(name, uses)),
  ),
}

/** The page may not load these, even indirectly. It gets documents and check labels as data. */
export const NOT_IN_PAGE = [
  'simulation/hardware',
  'simulation/kernel',
  'scenario/runner',
  'simulation/protocol/cluster.ts',
  'simulation/checks',
  'systems/*/model',
  'systems/*/checks',
  'scenario/document/bibliography',
  'sharing/upgrade/exercises',
  'sharing/upgrade/former-places.ts',
  'scenario/registry/catalogue.ts',
  'scenario/registry/generated/scenarios.ts',
]
export const PAGE = ['ui', 'systems/*/view', 'scenario/registry/views.ts']
/** All other code must be deterministic. `what-if`, `practice` and `text` wait for the systems' descriptions, and an old answer for the editions or the library, which are loaded on demand. */
export const IMPURE = [
  ...PAGE,
  'worker',
  'cli',
  'many-runs/marking',
  'many-runs/what-if',
  'many-runs/practice',
  'many-runs/text',
  'sharing/upgrade/current-exercise.ts',
  'sharing/upgrade/former-opening.ts',
]
