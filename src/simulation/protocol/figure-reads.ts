/** Notes what a figure reads, so that it is evaluated again only when its result may differ. */
import { state as execution } from '../python/limits.ts'
import type { Cluster } from './cluster.ts'
import { EVERYTHING, WATCHERS_MAX } from './invariants.ts'

/** All figures watch the nodes' variables with this bit, which no invariant has. */
export const FIGURE_WATCHER = 1 << WATCHERS_MAX

type Queries = Pick<Cluster, 'history' | 'deliveries' | 'onFateRead' | 'areConnected'>

/** Covers histories, messages, links and time. Its owner calls `outdate` when a node changes. */
export class FigureReads {
  private readonly cluster: Cluster
  /** The cluster as the figure sees it. Any query that is not noted, such as the time, sets its `read` to EVERYTHING. */
  private readonly view: Cluster
  /** Each tells whether a query of the last evaluation still has the same answer. */
  private answers: (() => boolean)[] = []

  constructor(cluster: Cluster) {
    this.cluster = cluster
    const queries: Queries = {
      history: (name) => {
        const { length } = cluster.history(name)
        this.answers.push(() => cluster.history(name).length === length)
        return cluster.history(name)
      },
      deliveries: (last, without) => {
        const found = cluster.deliveries(last, without)
        const { length } = cluster.log
        this.answers.push(() => {
          if (cluster.log.length === length) return true
          const now = cluster.deliveries(last, without)
          return now.length === found.length && now.every((each, i) => each === found[i])
        })
        return found
      },
      onFateRead: (delivery) => {
        const { state, endedNs } = delivery
        this.answers.push(() => delivery.state === state && delivery.endedNs === endedNs)
      },
      areConnected: (a, b) => {
        const answer = cluster.areConnected(a, b)
        this.answers.push(() => cluster.areConnected(a, b) === answer)
        return answer
      },
    }
    this.view = Object.assign(Object.create(cluster), queries, { read: EVERYTHING })
  }

  get areUnchanged(): boolean {
    return this.view.read !== EVERYTHING && this.answers.every((isSame) => isSame())
  }

  outdate(): void {
    this.view.read = EVERYTHING
  }

  during<T>(evaluate: () => T): T {
    this.answers = []
    this.view.read = 0
    execution.watcher = FIGURE_WATCHER
    try {
      return this.view.observe(evaluate)
    } finally {
      execution.watcher = 0
      this.cluster.protocol.binding.world = this.cluster
    }
  }
}
