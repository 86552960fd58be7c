/**
 * Chrome's translator replaces text nodes with <font> elements. React still holds the originals: it would throw when
 * removing one, and update it unseen. So an original is put back as soon as React touches it.
 */
export function tolerateTranslation(root: Element): void {
  const replacements = new WeakMap<Node, ChildNode>()
  const restore = (text: Node | null): void => {
    if (text && !text.parentNode) replacements.get(text)?.replaceWith(text)
  }
  const guards = {
    removeChild(this: Node, child: Node): Node {
      restore(child)
      return child.parentNode === this ? Node.prototype.removeChild.call(this, child) : child
    },
    insertBefore(this: Node, node: Node, before: Node | null): Node {
      restore(before)
      return Node.prototype.insertBefore.call(
        this,
        node,
        before?.parentNode === this ? before : null,
      )
    },
  }
  const observer = new MutationObserver((changes) => {
    for (const {
      type,
      target,
      addedNodes,
      removedNodes,
      previousSibling,
      nextSibling,
    } of changes) {
      if (type === 'characterData') restore(target)
      const font = [addedNodes[0], previousSibling, nextSibling].find(
        (node) => node?.nodeName === 'FONT',
      )
      if (!font) continue
      Object.assign(target, guards)
      for (const text of removedNodes) {
        replacements.set(text, font as ChildNode)
        observer.observe(text, { characterData: true })
      }
    }
  })
  observer.observe(root, { childList: true, subtree: true })
}
