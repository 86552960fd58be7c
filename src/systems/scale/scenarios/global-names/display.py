PLACES = {
    "client": (1.4, 0),
    "resolver": (1.4, 1),
    "root": (4, 0),
    "edu": (4, 1),
    "org": (6.2, 1),
    "uni": (3.2, 2.1),
    "tech": (4.9, 2.1),
    "www.uni.edu": (2.6, 3),
    "mail.uni.edu": (4, 3),
    "www.tech.edu": (5.4, 3),
    "www.org": (6.2, 2.1),
}
DOMAINS = {"root": "“.”", "uni": "uni.edu", "tech": "tech.edu"}

message("query", lambda name: f"QUERY({name})", tone="request")
message("referral", lambda server, **rest: f"REFERRAL({server})", tone="group")
message("answer", lambda address, **rest: f"ANSWER({address})", tone="reply")
lanes(Client, Resolver, "root", "edu", "uni", "tech", "org")
show(Client, last__answer=lambda c: answer_chip(*c.answers[-1]) if c.answers else None)
show(Resolver, cache=lambda r: [f"{key}: {entry[1]}" for key, entry in r.cache.items() if key])
show(Server)
crash_words(Resolver, cache="its cache")
crash_words(Client, asking="its pending lookup")
crash_words(Server, askers="the queries that it has passed on")


def answer_chip(time, address):
    return (f"old {address}", "loss") if address == OLD and time > MOVE_AT else address


def tree(traffic):
    """The servers and their records. A delegation is left out where a message takes its place."""
    visited = {str(m["receiver"]) for m in traffic if m["state"] == "delivered"}
    used = [{str(m["sender"]), str(m["receiver"])} for m in traffic]
    asked = traffic[0]["fields"]["name"] if traffic else None
    boxes, edges = [], []
    for s in states(Server, crashed=True):
        here = str(s.id)
        tone = "strong" if here in visited else "plain"
        boxes.append(
            {
                "id": here,
                "note": f"zone {DOMAINS.get(here, here)}",
                "tone": tone,
                "at": PLACES[here],
            }
        )
        for domain, (kind, value) in s.zone.items():
            if kind == "A":
                tone = "reply" if domain == asked else "muted"
                boxes.append({"id": domain, "note": value, "tone": tone, "at": PLACES[domain]})
            if {here, value} not in used:
                edges.append(
                    {
                        "from": here,
                        "to": value if kind == "NS" else domain,
                        "undirected": True,
                        "tone": "muted",
                    }
                )
    return boxes, edges


@figure
def zones():
    """Each name server delegates zones to those below it"""
    boxes, edges = tree([])
    return {"type": "graph", "nodes": boxes, "edges": edges}


@figure
def resolution():
    log = messages()
    start = max([0] + [i for i, m in enumerate(log) if str(m["sender"]) == "client"])
    traffic = log[start:start + 12]
    boxes, edges = tree(traffic)
    boxes += [{"id": name, "at": PLACES[name]} for name in ("client", "resolver")]
    cache = [
        (f"zone {domain}: ask {value}", "group")
        if kind == "NS"
        else (f"{domain}: {value}", "reply")
        for r in states(Resolver)
        for domain, (kind, value, expiry) in r.cache.items()
        if domain and (r.now() < expiry or not EXPIRY)
    ]
    captions = [
        {"at": (0.8, 1.72 + 0.18 * i), "text": text, "tone": tone}
        for i, (text, tone) in enumerate(
            [("The resolver’s cache", "plain")] + (cache or [("empty", "muted")])
        )
    ]
    for i, m in enumerate(traffic, 1):
        fields, is_relayed = m["fields"], str(m["sender"]) in ("root", "edu")
        text = (
            f"ask {fields['server']}"
            if "server" in fields
            else not is_relayed and fields.get("address")
        )
        edges.append({"message": m, "label": f"{i}: {text}" if text else i, "bend": 0})
    way = "Recursive" if RECURSIVE else "Iterative"
    title = f"{way} resolution of {traffic[0]['fields']['name']}" if traffic else "The name tree"
    return {"type": "graph", "title": title, "nodes": boxes, "edges": edges, "captions": captions}


def bar(start, end, address, label=None):
    tone = "request" if address == OLD else "reply"
    return {"from": start * 1e6, "to": end * 1e6, "label": label or address, "tone": tone}


def www_answers(receiver):
    return [m for m in messages() if m["name"] == "answer" and m["state"] == "delivered"
            and str(m["receiver"]) == receiver and m["fields"]["name"] == WWW]


def lookups():
    """A bar for each lookup. It is stale if it begins after the move, and gets the old address."""
    queries, bars = [q["sent"] for q in messages() if str(q["sender"]) == "client"], []
    for m in www_answers("client"):
        asked, address = max(time for time in queries if time <= m["ended"]), m["fields"]["address"]
        bars.append(bar(asked, m["ended"], address, "OK"))
        if address == OLD and asked > MOVE_AT:
            bars[-1].update(label=f"stale: {address}", tone="loss")
    return bars


def address_chart(shows_expiry):
    end, stored, cached = true_time() // 100 * 100 + 100, www_answers("resolver"), []
    for m, later in zip(stored, [each["ended"] for each in stored[1:]] + [end]):
        address, expiry = m["fields"]["address"], m["ended"] + m["fields"]["ttl"] if EXPIRY else end
        when = f"until {expiry:.0f} ms" if shows_expiry else f"stored at {m['ended']:.0f} ms"
        label = f"{address}, {when}" if EXPIRY and address == OLD else None
        if expiry > m["ended"]:
            cached.append(bar(m["ended"], min(later, expiry), address, label))
    rows = [
        {
            "label": "Record at uni",
            "machine": "uni",
            "bars": [bar(0, MOVE_AT, OLD), bar(MOVE_AT, end, NEW)],
        },
        {
            "label": "uni is asked",
            "bars": [dict(bar(m["sent"], m["sent"], ""), tone="strong") for m in stored],
        },
        {"label": "In the cache", "machine": "resolver", "bars": cached},
        {"label": "Client’s lookups", "machine": "client", "bars": lookups()},
    ]
    markers = [{"at": MOVE_AT * 1e6, "label": "www moves"}] if true_time() >= MOVE_AT else []
    return {"type": "gantt", "from": 0, "to": end * 1e6, "rows": rows, "markers": markers}


@figure
def timeline():
    """The address of www.uni.edu over time"""
    return address_chart(shows_expiry=True)


@figure
def timeline_without_expiry():
    """The address of www.uni.edu, and when it was cached"""
    return address_chart(shows_expiry=False)


@metric
def answered():
    """Lookups answered"""
    return sum(len(c.answers) for c in states(Client, crashed=True))


@metric
def stale_answers():
    return sum(each["tone"] == "loss" for each in lookups())


@metric
def root_queries():
    """Queries to the root"""
    return len([m for m in messages() if m["name"] == "query" and str(m["receiver"]) == "root"])


@metric
def second_lookup():
    """First server asked for www.tech.edu"""
    asked = [
        str(m["receiver"]) for m in messages()
        if str(m["sender"]) == "resolver" and m["name"] == "query" and m["fields"]["name"] != WWW
    ]
    return asked[0] if asked else None


@metric
def second_lookup_servers():
    """Name servers asked for www.tech.edu"""
    return len({
        m["receiver"] for m in messages()
        if m["name"] == "query" and m["fields"]["name"] == "www.tech.edu"
        and m["receiver"] in nodes(Server)
    })


@metric
def after_move():
    """First answer after the move"""
    late = [a for c in states(Client, crashed=True) for time, a in c.answers if time > MOVE_AT + 10]
    return late[0] if late else None


@observer(Client, "on_tick")
def queried(c, event):
    unanswered = event.before.asking
    if unanswered and not RETRY:
        c.fails("no answer", f"The lookup of {unanswered} fails")
    if event.sent:
        c.begins(f"lookup of {c.asking}")
        headline = f"The client gets no address for {c.asking}"
        if unanswered and not any(c.asking in s.zone for s in states(Server)):
            headline += ", because the only server of its zone is down"
        c.awaits("an answer", headline, cause=bool(unanswered))


@observer(Client, "on_answer")
def resolved(c, event):
    name, address = event.fields["name"], event.fields["address"]
    if name != event.before.asking:
        return
    if name == WWW and lookups()[-1]["tone"] == "loss":
        c.completes("the old address", f"The client gets the old address of {name}", wrong=True)
    else:
        c.completes(address, f"The client gets the address {address} for {name}")
