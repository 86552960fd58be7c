"""Saga with compensation"""


class Order(Node):
    durable = ["phase"]

    def init(self):
        self.phase = "charge"

    def start(self):
        if self.phase in ("charge", "reserve"):
            self.set_timer("deadline", 25)
        self.on_retry()

    def on_retry(self):
        if self.phase in ("charge", "refund"):
            self.send(nodes(Bank), self.phase)
        elif self.phase in ("reserve", "release"):
            self.send(nodes(Stock), self.phase)
        else:
            self.cancel_timer("retry")
            self.cancel_timer("deadline")
            return
        self.set_timer("retry", 10)

    def move(self, old, new):
        if self.phase == old:
            self.phase = new
            self.on_retry()

    def on_deadline(self):
        self.because("cancels the order", "25 ms have passed")
        self.move("charge", "refund")
        self.move("reserve", "release")

    def on_charged(self, sender):
        self.move("charge", "reserve")

    def on_reserved(self, sender):
        self.move("reserve", "placed")

    def on_released(self, sender):
        self.move("release", "refund")

    def on_refunded(self, sender):
        self.move("refund", "cancelled")


class Bank(Node):
    durable = ["money"]

    def init(self):
        self.money = "none"

    def on_charge(self, sender):
        if self.money == "none":
            self.money = "taken"
        self.send(sender, "charged")

    def on_refund(self, sender):
        if self.money != "refunded":
            self.money = "refunded"
        self.send(sender, "refunded")


class Stock(Node):
    durable = ["item"]

    def init(self):
        self.item = "free"

    def start(self):
        self.set_timer("tick", 2)

    def on_tick(self):
        self.mark("tick")

    def on_reserve(self, sender):
        if self.item == "free":
            self.item = "held"
        self.send(sender, "reserved")

    def on_release(self, sender):
        self.item = "released"
        self.send(sender, "released")


def one(kind):
    return states(kind, crashed=True)[0]


@always
def no_charge():
    """A cancelled order costs nothing"""
    return one(Order).phase != "cancelled" or one(Bank).money != "taken"


@always
def paid():
    """A placed order is paid and reserved"""
    return one(Order).phase != "placed" or (one(Bank).money == "taken" and one(Stock).item == "held")


@eventually
def ends():
    """The order is placed or cancelled"""
    return one(Order).phase in ("placed", "cancelled")


run_for(400)
faults(loss=True, duplication=True, reordering=True, reboot=[Order, Bank, Stock])
