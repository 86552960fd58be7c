RULE = {
    "lww": "Last writer wins",
    "vectors": "Version vectors [A,B,C]",
    "crdt": "Observed-remove set",
}[MERGE]
SIGNS = {"add": "+", "remove": "−"}
NOUNS = {"add": "addition", "remove": "removal"}
MOST_WRITES_DRAWN = 12
SHOWS_TAGS = BY_HAND and MERGE == "crdt"
OVERWRITTEN = {"label": "overwritten", "tone": "loss", "lost": True}
COLOURS = {"milk": "request", "tea": "group", "milk, tea": "group", "milk, eggs": "timer",
           "tea, eggs": "reply", "milk, tea, eggs": "strong", "empty": "muted"}


def words(cart):
    return ", ".join(item for item in ITEMS if item in cart) or "empty"


def chip(cart):
    return words(cart), COLOURS.get(words(cart), "plain")


def tombstones(state):
    return {e[1] for e in state if e[0] == "remove"}


def bar(r):
    """The cart, after the replica's own write if that was the last change"""
    text, tone = chip(r.cart)
    last = [w for w in history("writes") if w[0] == r.id][-1:]
    own = [write for _, write, state, _ in last if state == r.state]
    label = f"{own[0][0]}s {own[0][1]} → {text}" if own else text
    if not (BY_HAND and MERGE == "lww" and r.state):
        return (label, tone)
    # The timestamps decide the merge. Stored steps find the bar by its label without them.
    stamp = f"{min(r.state)[0]:.0f} ms"
    if own and own[0][0] == "add" and own[0][1] not in r.cart:
        return [(f"adds {own[0][1]}, but keeps {text} (later timestamp: {stamp})", "loss"), label]
    return [(f"{label} ({stamp})", tone), label]


def contents(state, **rest):
    return f"CART({words(read(state))}{' + tombstone' if tombstones(state) else ''})"


crash_words(Replica, cart="its cart")
message("push", contents)
message("reply", contents, tone="request")
show(
    Replica,
    bar=bar,
    cart=lambda r: (
        [chip(r.cart)] + [(f"{item} tombstone", "muted") for item in sorted(tombstones(r.state))]
    ),
)


def tags(names):
    return ", ".join(sorted(names)) if len(names) <= 2 else f"({len(names)} tags)"


def additions(r, item):
    """An item may be added again, and a tombstone removes only the addition with its tag."""
    removed = {tag for op, its, tag in r.state if (op, its) == ("remove", item)}
    kept = {tag for _, its, tag in r.state if its == item} - removed
    if not kept:
        return (f"tombstone for {item} {tags(removed)}", "muted")
    return f"{item} {tags(kept)}" + (f"; tombstone {tags(removed)}" if removed else "")


def bookkeeping(r):
    """What a replica stores besides its items"""
    if SHOWS_TAGS:
        known = {item for _, item, _ in r.state}
        return [additions(r, item) for item in ITEMS if item in known]
    if MERGE == "crdt":
        return f"tombstone for {words(tombstones(r.state))}" if tombstones(r.state) else None
    return [f"written at {stamp:.0f} ms" if MERGE == "lww" else vector(stamp)
            for stamp, _ in sorted(r.state)]


def vector(stamp):
    return str(list(stamp)).replace(" ", "")


on_stage(Replica, cart=lambda r: chip(r.cart), state=bookkeeping)
stage("graph", history="right", share=0.55, machines=[{
    "names": ["A", "B", "C"], "at": [[0, 1], [1, 0], [2, 1]], "shape": "server", "width": 200,
    "inside": [{"state": "cart", "as": "cells", "large": True},
               {"state": "state", **({"as": "list", "room": len(ITEMS)} if SHOWS_TAGS else {})}],
}])


def summary(state):
    if MERGE == "crdt":
        ordered = sorted(state, key=lambda e: (e[0], ITEMS.index(e[1])))
        return ", ".join(
            f"{item if op == 'add' else 'tombstone'} {tag}" for op, item, tag in ordered
        )
    if len(state) > 1:
        return f"a read: the union of {len(state)} siblings"
    stamp = min(state)[0]
    if MERGE == "lww":
        return f"{stamp:.0f} ms"
    is_sibling = any(state < r.state for r in states(Replica))
    return "sibling " * is_sibling + vector(stamp)


def latest(writes):
    """Those that no other write in the list has seen"""
    return [w for w in writes if not any(w[3] < other[3] for other in writes)]


def box(state, seen, column):
    text, tone = chip(read(state))
    holders = [str(r.id) for r in states(Replica) if r.seen == seen]
    return {
        "id": str(sorted(seen)),
        "label": text,
        "note": summary(state) if state else "no entries",
        "tone": "loss" if any(is_removed(item, state, seen) for item in read(state)) else tone,
        "at": (column, len(seen)),
        "who": ["now at " + ", ".join(holders)] if holders else [],
    }


def damage():
    return ", ".join(
        [f"the {i} is lost" for i in lost_items()] + [f"the {i} is back" for i in returned_items()]
    )


def current_carts():
    """The versions of a long run would be too many to draw."""
    boxes = [{"id": r.id, "label": chip(r.cart)[0], "tone": chip(r.cart)[1], "note": f"at {r.id}",
              "at": (r.index, 0)} for r in states(Replica, crashed=True)]
    title = f"After more than {MOST_WRITES_DRAWN} writes, only the current carts are drawn"
    return {"type": "graph", "title": title, "nodes": boxes, "edges": []}


@figure
def versions():
    writes = history("writes")
    if len(writes) > MOST_WRITES_DRAWN:
        return current_carts()
    boxes, edges = {}, []
    for node, (op, item), state, seen in writes:
        column = 2 if node.index == 1 and not boxes else node.index
        own = boxes[frozenset(seen)] = box(state, seen, column)
        for parent in latest([w for w in writes if w[3] < seen]):
            edges.append(
                {
                    "from": str(sorted(parent[3])),
                    "to": own["id"],
                    "label": f"{node}: {SIGNS[op]}{item}",
                }
            )
    for r in states(Replica):
        if frozenset(r.seen) in boxes:
            continue
        is_common = all(other.seen == r.seen for other in states(Replica, crashed=True))
        own = boxes[frozenset(r.seen)] = box(r.state, r.seen, 2 if is_common else r.index)
        for node, _, state, seen in latest([w for w in writes if w[3] <= r.seen]):
            edges.append({"from": str(sorted(seen)), "to": own["id"], "tone": "request"})
            if MERGE == "lww":
                edges[-1].update({"label": "wins"} if state == r.state else OVERWRITTEN)
    depths = sorted({len(seen) for seen in boxes})
    for own in boxes.values():
        own["at"] = (own["at"][0], depths.index(own["at"][1]))
        # Below a box that forks, the names would cover its arrows.
        if own["who"] and sum(edge["from"] == own["id"] for edge in edges) > 1:
            own["note"], own["who"] = f"{own['note']}, {own['who'][0]}", []
    title = f"{RULE}: {damage()}" if damage() else RULE
    return {"type": "graph", "title": title, "nodes": list(boxes.values()), "edges": edges}


@figure
def result():
    """The concurrent writes, and the merged cart"""
    if len(history("writes")) > MOST_WRITES_DRAWN:
        return current_carts()
    drawn, writes = (
        versions(),
        [f"{node} {op}s {item}" for node, (op, item), _, _ in history("writes")],
    )
    notes = writes + [damage() or "no write is undone"] * 3
    boxes = [dict(each, note=note, who=None) for each, note in zip(drawn["nodes"], notes)]
    return dict(drawn, title=None, nodes=boxes[1:])


@metric
def final_cart():
    """The cart, if the running replicas agree"""
    carts = {words(r.cart) for r in states(Replica)}
    return next(iter(carts)) if len(carts) == 1 else None


def lost_items():
    seen = {write for r in states(Replica, crashed=True) for write in r.seen}
    kept = {item for r in states(Replica) for item in r.cart}
    return {item for _, item in seen if ("remove", item) not in seen} - kept


def returned_items():
    return {i for r in states(Replica) for i in r.cart if is_removed(i, r.state, r.seen)}


@metric
def items_lost():
    """Added items that no running replica has"""
    return len(lost_items())


@metric
def items_returned():
    """Removed items that came back"""
    return len(returned_items())


@metric
def distinct_states():
    """Different states of running replicas"""
    return len({frozenset(r.state) for r in states(Replica)})


def explain_union(r, before, peer):
    """One merge of sets may keep, restore, drop and copy different items."""
    old, changed = before.cart, {item for _, item, _ in r.state - before.state}
    kept = old & r.cart & changed & tombstones(r.state)
    restored = (r.cart - old) & tombstones(before.state)
    copied = r.cart - old - restored
    if kept:
        r.because(f"keeps the {listed(kept)}", "no removal has seen the latest addition")
    if restored:
        r.because(f"puts the {listed(restored)} back", "no removal has seen the latest addition")
    for item in sorted(old - r.cart):
        r.because(f"drops the {item}", f"{peer}’s cart has a tombstone for it")
    if copied:
        is_back = not TOMBSTONES and any(("remove", item) in r.seen for item in copied)
        how = ", and this variant keeps no trace of removals" if is_back else ""
        r.because(f"copies {listed(copied)} from {peer}’s cart",
                  f"a merge keeps the additions of both carts{how}")


@observer(Replica, "on_push", "on_reply")
def merged(r, event):
    """A merge is one expression without branches, so its effect is put into words here."""
    if r.state == event.before.state:
        return
    peer = event.sender
    if MERGE == "vectors" and len(r.state) > 1:
        r.because(f"keeps {len(r.state)} versions of the cart", "they were written concurrently")
    elif MERGE != "crdt":
        stamp = "later timestamp" if MERGE == "lww" else "newer version vector"
        r.because(f"takes {peer}’s cart, “{words(r.cart)}”", f"that cart has the {stamp}")
    else:
        explain_union(r, event.before, peer)


@observer(Replica, "read_cart")
def cart_read(r, event):
    lost = {item for _, item in r.seen if ("remove", item) not in r.seen} - r.cart
    harm = f", because a merge has discarded the {listed(lost)}" if lost else ""
    r.completes(words(r.cart), f"{r.id} reads “{words(r.cart)}”{harm}",
                wrong=f"without the {listed(lost)}" if lost else False)


def rival(r, op, item):
    """The latest concurrent write in conflict with this one. Only the set merges by item."""
    for node, (its_op, its_item), _, seen in reversed(history("writes")):
        if not seen <= r.seen and (MERGE != "crdt" or its_item == item and its_op != op):
            return node, f"{NOUNS[its_op]} of {its_item}"


@observer(Replica, "add", "remove", "on_write")
def written(r, event):
    op, item = (event.handler, event.fields["item"]) if event.asked else event.before.todo[0][1:]
    r.begins(f"{NOUNS[op]} of {item}")
    if "writes" not in event.recorded:
        return r.fails("not in the cart", f"{r.id} finds no {item} to remove")
    conflict = event.asked and rival(r, op, item)
    tagged = f"accepted as {r.id}{r.additions}" if SHOWS_TAGS and op == "add" else None
    if conflict:
        node, write = conflict
        r.completes("accepted",
                    f"{r.id} {op}s {item}, in conflict with {node}’s concurrent {write}",
                    words=tagged)
    else:
        r.completes("accepted", f"{r.id} {op}s {item} {'to' if op == 'add' else 'from'} its cart",
                    words=tagged)
    r.begins("agreement on the cart", shared=True, key="convergence")


@observer(Replica)
def convergence(r, event):
    """A crashed replica keeps its state, so it counts."""
    everyone, up = states(Replica, crashed=True), states(Replica)
    down = [each.id for each in everyone if not each.is_running()]
    apart = [
        (a.id, b.id) for a in up for b in up if a.state != b.state and not connected(a.id, b.id)
    ]
    progress = ([len(each.seen) for each in everyone], down, apart)
    if all(each.state == r.state and not each.todo for each in everyone):
        outcome = f", but {damage()}" if damage() else f" on “{words(r.cart)}”"
        r.completes(words(r.cart), f"The replicas agree{outcome}", "convergence", damage())
    elif down and up and all(each.state == up[0].state for each in up):
        sentence = (f"The running replicas hold “{words(up[0].cart)}”, "
                    f"but cannot merge with the crashed {listed(down)}")
        r.awaits(f"the restart of {listed(down)}", sentence, "convergence", progress)
    else:
        if event.handler == "lost" and not PERIODIC:
            r.because("does not resend its cart", "this variant sends each write only once")
        sentence = (
            f"{listed(apart[0])} cannot agree across the partition"
            if apart
            else "The replicas still differ"
        )
        r.awaits("gossip", sentence, "convergence", (progress, event.handler == "lost"))
