"""Dijkstra-Scholten termination detection"""


class Peer(Node):
    count = 0

    def init(self):
        self.parent = None
        self.deficit = 0
        self.busy = False

    def give(self, to):
        self.deficit += 1
        self.send(to, "work")

    def on_ack(self, sender):
        self.deficit -= 1
        self.settle()


class Root(Peer):
    def init(self):
        super().init()
        self.announced = False

    def start(self):
        self.give(nodes(Worker)[0])
        self.give(nodes(Worker)[1])

    def settle(self):
        if self.deficit == 0:
            self.announced = True
            self.mark("terminated")


class Worker(Peer):
    count = 3

    def on_work(self, sender):
        if self.parent is None:
            self.parent = sender
        else:
            self.send(sender, "ack")
        self.busy = True
        self.set_timer("finish", 4 * self.index)
        if self.index < 3:
            self.give(nodes(Worker)[2])

    def on_finish(self):
        self.busy = False
        self.settle()

    def settle(self):
        if not self.busy and self.deficit == 0 and self.parent is not None:
            self.send(self.parent, "ack")
            self.parent = None


@always
def safe():
    """Termination is announced only when all are idle"""
    busy = [w.id for w in states(Worker) if w.busy]
    if busy and any(r.announced for r in states(Root)):
        return violation(f"R has announced, but {listed(busy)} still works")
    return True


@eventually
def live():
    """The root announces termination"""
    return all(r.announced for r in states(Root))


run_for(200)
faults(reordering=True)
