/** The code with which a new protocol starts. */
export const newProtocol = `"""My protocol"""
# Press Check. Then remove "last" from durable, and press it again.


class Client(Node):
    durable = ["number"]

    def init(self):
        self.number = 1
        self.done = False

    def start(self):
        self.request()

    @operation  # Offers it in the Sandbox.
    def request(self):
        """Send the latest request again"""
        self.send(nodes(Server), "add", number=self.number)
        self.set_timer("retry", 10)

    def on_retry(self):
        self.request()

    def on_added(self, sender, number):
        if number == 3:
            self.done = True
            self.cancel_timer("retry")
        elif number == self.number:
            self.number += 1
            self.request()


class Server(Node):
    # count = 2  # Makes two servers, S1 and S2.
    durable = ["total", "last"]

    def init(self):
        self.total = 0
        self.last = 0

    def on_add(self, sender, number):
        if number > self.last:
            self.last = number
            self.total += 1
        self.send(sender, "added", number=number)


@always
def at_most_once():
    """No request is executed twice"""
    clients = states(Client)  # The running ones; a fault may leave none.
    return all(s.total <= c.number for s in states(Server) for c in clients)


@eventually
def termination():
    """The client finishes"""
    return all(c.done for c in states(Client, crashed=True))


faults(loss=True, duplication=True, reordering=True, reboot=[Server])
run_for(200)
message("add", tone="request")
`
