"""Repair Ricart–Agrawala"""


class Process(Node):
    count = 3

    def init(self):
        self.clock = 0
        self.state = "released"
        self.stamp = None
        self.replies = set()
        self.deferred = []
        self.entries = 0

    def start(self):
        self.set_timer("want", self.random(8))

    def on_want(self):
        self.clock += 1
        self.state = "wanted"
        self.stamp = self.clock
        self.replies = set()
        others = [p for p in nodes(Process) if p != self.id]
        self.send(others, "request", stamp=self.stamp)

    def on_request(self, sender, stamp):
        self.clock = max(self.clock, stamp)
        is_first = self.state == "wanted" and self.stamp < stamp
        if self.state == "held" or is_first:
            self.deferred.append(sender)
        else:
            self.send(sender, "reply")

    def on_reply(self, sender):
        self.replies.add(sender)
        if len(self.replies) == Process.count - 1:
            self.state = "held"
            self.entries += 1
            self.set_timer("leave", 5)

    def on_leave(self):
        self.state = "released"
        self.send(self.deferred, "reply")
        self.deferred = []
        if self.entries < 2:
            self.set_timer("want", self.random(8))


@always
def mutual_exclusion():
    """At most one process is in its critical section"""
    return sum(p.state == "held" for p in states(Process)) <= 1


@eventually
def everyone_enters():
    """Every process enters twice"""
    return all(p.entries == 2 for p in states(Process))


show(Process, "clock", "deferred", status="state")
run_for(200)
