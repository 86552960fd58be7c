"""A shopping cart, replicated by anti-entropy

Each replica accepts writes alone, and merges states by gossip. The merge decides which
concurrent writes survive (DeCandia et al. 2007; Shapiro et al. 2011).
"""

MERGE = param("merge", ["crdt", "vectors", "lww"])
REMOVAL = param("removal", True)
PERIODIC = param("gossip", ["periodic", "once"]) == "periodic"
TOMBSTONES = param("tombstones", True)
BY_HAND = param("byHand", False)
ITEMS = ["milk", "tea", "eggs"]
WRITES = {"A": [(2, "add", "milk"), (35, "add", "tea")],  # ms, operation, item
          "B": [(36, "remove", "milk")] if REMOVAL else [],
          "C": [(37, "add", "eggs")]}

def precedes(v, w):
    return v != w and all(a <= b for a, b in zip(v, w))

def merge(entries):
    if MERGE == "lww":  # (timestamp, cart): the last writer wins
        return set(sorted(entries)[-1:])
    if MERGE == "vectors":  # (version vector, cart): concurrent ones stay
        return {e for e in entries if not any(precedes(e[0], f[0]) for f in entries)}
    return entries  # (operation, item, tag): an observed-remove set

def read(state):
    if MERGE == "crdt":
        removed = {tag for op, item, tag in state if op == "remove"}
        return {item for op, item, tag in state if tag not in removed}
    return {item for version, cart in state for item in cart}

class Replica(Node):
    names = ["A", "B", "C"]
    durable = ["state", "cart", "seen", "todo", "additions"]

    def init(self):
        self.state, self.cart, self.todo = set(), set(), [] if BY_HAND else WRITES[str(self.id)]
        self.seen = set()  # the writes heard of; only for the invariants
        self.additions = 0  # durable, so that no tag is used twice

    def start(self):
        self.set_timer("gossip", 10 * self.index)
        self.await_write()

    def await_write(self):
        if self.todo:
            self.set_timer("write", max(0, self.todo[0][0] - self.now()))

    def on_write(self):
        (_, op, item), *self.todo = self.todo
        self.write(op, item, is_asked=False)
        self.await_write()

    @operation(item=ITEMS)
    def add(self, item):
        """Add to the cart"""
        self.write("add", item)

    @operation(item=ITEMS)
    def remove(self, item):
        """Remove from the cart"""
        self.write("remove", item)

    @operation("read")
    def read_cart(self):
        """Read the cart"""
        self.because(f"answers “{listed(self.cart) or 'empty'}” at once",
                     "a read asks no other replica")
        return self.cart

    def write(self, op, item, is_asked=True):
        if op == "remove" and item not in self.cart:
            self.because("removes nothing", f"its own cart has no {item}")
            return
        self.because(f"{op}s {item} at once", "a write waits for no other replica")
        # The identity tells repeated writes apart in `seen`.
        identity = {(f"{self.id}{len(self.seen)}", item)} if is_asked else set()
        self.absorb(self.update(op, item), {(op, item)} | identity)
        record("writes", (self.id, (op, item), self.state, self.seen))
        if not PERIODIC:
            self.send(nodes(Replica), "push", state=self.state, seen=self.seen)

    def update(self, op, item):
        if MERGE == "crdt" and op == "add":
            self.additions += 1
            return {(op, item, f"{self.id}{self.additions}")}
        if MERGE == "crdt":
            observed = {e for e in self.state if e[1] == item}
            record("observed", observed)
            if not TOMBSTONES:
                self.state -= observed
            return {(op, item, tag) for _, _, tag in observed if TOMBSTONES}
        cart = tuple(sorted(self.cart | {item} if op == "add" else self.cart - {item}))
        if MERGE == "lww":
            return {(self.now(), cart)}
        vector = [max([0] + [v[i] for v, _ in self.state]) for i in range(3)]
        vector[self.index - 1] += 1
        return {(tuple(vector), cart)}

    def absorb(self, state, seen):
        self.state = merge(self.state | state)
        self.cart = read(self.state)
        self.seen |= seen

    def on_gossip(self):
        if PERIODIC:
            self.send(others(self)[self.random(2)], "push", state=self.state, seen=self.seen)
            self.set_timer("gossip", 30)

    def on_push(self, sender, state, seen):
        self.absorb(state, seen)
        if self.state != state:
            self.send(sender, "reply", state=self.state, seen=self.seen)

    def on_reply(self, sender, state, seen):
        self.absorb(state, seen)

@always
def adds_survive():
    """No added item is lost"""
    for r in states(Replica):
        for _, item in r.seen:
            if item not in r.cart and ("remove", item) not in r.seen:
                return violation(f"{r.id} lacks {item}, because a merge has discarded it")
    return True

def is_removed(item, state, seen):  # An addition that no removal has observed wins.
    if ("remove", item) not in seen:
        return False
    writes = history("writes")  # The latest are tested first, because they usually decide.
    if MERGE == "crdt":
        pasts = [past for _, write, _, past in writes if write[0] == "remove"]
        removals = list(zip(pasts, history("observed")))[::-1]
        added = [e for e in state if e[0] == "add" and e[1] == item][::-1]
        return all(any(e in its and past <= seen for past, its in removals) for e in added)
    known = [(w[0], past) for _, w, _, past in writes[::-1] if w[1] == item and past <= seen]
    return all(any(op == "remove" and past <= later for op, later in known) for _, past in known)

@always
def removals_stay():
    """No removed item comes back"""
    for r in states(Replica):
        for item in r.cart:
            if is_removed(item, r.state, r.seen):
                return violation(f"{r.id} holds {item}, because a merge has undone its removal")
    return True

@eventually
def converged():
    """The running replicas converge"""
    replicas = states(Replica)
    for a, b in zip(replicas, replicas[1:]):
        if a.state != b.state:
            return violation(f"{a.id} and {b.id} still differ")
    return True

faults(loss=True, duplication=True, reordering=True, reboot=[Replica])
run_for(200)
