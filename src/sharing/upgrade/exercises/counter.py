"""Repair a replicated counter"""

CLICKS = 2  # at each replica


class Replica(Node):
    count = 3

    def init(self):
        self.total = 0
        self.clicks = 0

    def start(self):
        self.set_timer("click", self.random(30))
        self.set_timer("gossip", 20)

    def on_click(self):
        self.clicks += 1
        self.total += 1
        record("clicks", self.id)
        if self.clicks < CLICKS:
            self.set_timer("click", self.random(30))

    def on_gossip(self):
        others = [r for r in nodes(Replica) if r != self.id]
        self.send(others, "state", total=self.total)
        self.set_timer("gossip", 40)

    def on_state(self, sender, total):
        self.total = max(self.total, total)


@always
def nothing_invented():
    """No replica counts more clicks than there were"""
    return all(r.total <= len(history("clicks")) for r in states(Replica))


@eventually
def nothing_lost():
    """Every replica counts every click"""
    return all(r.total == CLICKS * Replica.count for r in states(Replica))


faults(loss=True, duplication=True, reordering=True)
run_for(200)
