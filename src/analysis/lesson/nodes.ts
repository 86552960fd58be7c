/** Decides on which card and which lane an entity is drawn. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonRun, NodeOptions, Where } from './description.ts'
import type { Draft } from './draft.ts'
import type { LessonNode } from './model.ts'

type Surface = 'card' | 'lane'

const parentId = (id: string): string =>
  id.slice(0, Math.max(0, id.lastIndexOf('/'), id.lastIndexOf('.')))

export class Nodes {
  readonly all: readonly LessonNode[]
  private readonly trace: Trace
  private readonly options = new Map<string, NodeOptions>()
  private readonly byId: ReadonlyMap<string, LessonNode>
  private readonly found = {
    card: new Map<Where, LessonNode | undefined>(),
    lane: new Map<Where, LessonNode | undefined>(),
  }

  constructor({ trace, setup }: LessonRun, declared: Draft['nodes']) {
    this.trace = trace
    for (const host of setup.hosts)
      this.options.set(host.name, { card: true, role: host.roleLabel })
    for (const { where, ...options } of declared) {
      const id = this.idOf(where)
      if (id) this.options.set(id, { ...this.options.get(id), ...options })
    }
    const ranked = [...this.options].map(([id, { name, role = '', order, track }]) => {
      const entity = trace.within(trace.find(id.split(/[./]/)[0] ?? id), EntityType.host)
      const index = setup.hosts.findIndex((host) => host.entity === entity)
      const node: LessonNode = {
        id,
        name: name ?? id.replaceAll('/', ' '),
        host: entity,
        metre: setup.hosts[index]?.metre ?? 0,
        isTrack: track,
        roles: [{ at: 0, text: role, tone: 'plain' }],
        statuses: [],
        rows: [],
      }
      return { node, order: order ?? (index < 0 ? setup.hosts.length : index) }
    })
    this.all = ranked.sort((a, b) => a.order - b.order).map(({ node }) => node)
    this.byId = new Map(this.all.map((node) => [node.id, node]))
  }

  /** A restarted process keeps its node. */
  private idOf(where: Where): string {
    if (typeof where === 'number' && (where < 0 || where === NONE)) return ''
    return (typeof where === 'string' ? where : this.trace.nameOf(where)).replace(/#\d+/g, '')
  }

  has(node: LessonNode, surface: Surface): boolean {
    return this.options.get(node.id)?.[surface] ?? surface === 'lane'
  }

  keepsLane(node: LessonNode): boolean {
    return this.options.get(node.id)?.lane === true
  }

  find(where: Where, surface: Surface): LessonNode | undefined {
    const found = this.found[surface]
    const known = found.get(where)
    if (known || found.has(where)) return known
    found.set(where, this.search(this.idOf(where), surface))
    return found.get(where)
  }

  private search(start: string, surface: Surface): LessonNode | undefined {
    for (let id = start; id !== ''; id = parentId(id)) {
      const node = this.byId.get(id)
      if (node && this.has(node, surface)) return node
    }
    // A host that is drawn only as its parts is represented by the first of them.
    return start === ''
      ? undefined
      : this.all.find((node) => parentId(node.id) === start && this.has(node, surface))
  }
}
