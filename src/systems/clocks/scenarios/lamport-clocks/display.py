LETTERS = "abcdefghijklmnopqrstuvwxyz"
MOST_SHOWN = 26
PLACE = LETTERS.index(CHOSEN)
TONES = {"past": "request", "future": "reply", "concurrent": "plain", "itself": "strong"}

show(Process, clock="V" if VECTORS else "C")
crash_words(Process, C="its clock" if LOGICAL else "its last timestamp")
message("message", lambda Tm, n, Vm=None: f"Tm = {written(Vm or Tm)}", tone="request")


def written(clock):
    return str(clock).replace(" ", "")


def letter(i):
    return LETTERS[i] if i < len(LETTERS) else str(i + 1)


def event_names():
    """In the lesson, a lost message uses up its receipt's letter, so later events keep theirs."""
    known = {} if BY_HAND else {(m["sender"], m["fields"]["n"]): m for m in messages()}
    losses = [m["ended"] for m in known.values() if m["state"] == "lost"]
    names, skipped = [], 0
    for i, (_, kind, _, message) in enumerate(history("events")):
        if losses and message:
            time = known[message[0], message[2]]["sent" if kind == "send" else "ended"]
            skipped = max(skipped, sum(lost < time for lost in losses))
        names.append(letter(i + skipped))
    return names


def pasts():
    """For each event, those that happened before it. No clock is consulted."""
    result, last = [], {}
    for i, (process, kind, _, message) in enumerate(history("events")):
        causes = [last[key] for key in (process, message) if key in last]
        result.append({j for cause in causes for j in list(result[cause]) + [cause]})
        last.update({process: i, message: i} if kind == "send" else {process: i})
    return result


def relations(place=PLACE):
    """How each event is related to the chosen one, once that has occurred."""
    before = pasts()
    return [
        "itself" if i == place else "past" if i in before[place]
        else "future" if place in past else "concurrent"
        for i, past in enumerate(before) if place < len(before)
    ]


def shown_events():
    """A Sandbox goes on, so it shows as many of the latest events as fit."""
    numbers = list(range(len(history("events"))))
    return numbers[-MOST_SHOWN:] if BY_HAND and CHOSEN == "f" else numbers


def diagram(is_stamped, order=None):
    """Events stand in their order, far enough from their causes for labels and arrows."""
    events, names = history("events"), event_names()
    circles, arrows, notes, last, at, shown = [], [], [], {}, 0, order or shown_events()
    sends = {(events[i][0], events[i][3][2]): names[i] for i in shown if events[i][1] == "send"}
    for i in shown:
        process, kind, (C, _), message = events[i]
        # Sorting makes some arrows long and flat, and they must pass other events.
        gap = (2.2 if order else 1) if kind == "receive" else 0.8 if order else 0.3
        if not order and 0 < i < len(LETTERS) and names[i - 1] + names[i] not in LETTERS:
            gap += 2.5  # The place of a lost receipt stays empty.
        at = max(
            at + gap, last.get(process, -2) + (1.5 if order else 2.1), last.get(message, -2) + 1.3
        )
        last.update(
            {process: at + (1.2 if order else 0), message: at} if kind == "send" else {process: at}
        )
        stamp = written(history("vectors")[i]) if VECTORS else C if LOGICAL else f"{C} ms"
        tone = "loss" if is_stamped and kind == "receive" and C <= message[-1] else "plain"
        is_chosen = names[i] == CHOSEN and not (order or BY_HAND)
        circles.append({
            "id": names[i], "text": names[i], "lane": process, "at": at,
            "label": stamp if is_stamped else None,
            "tone": "strong" if is_chosen and tone == "plain" else tone,
        })
        if VECTORS and is_stamped:
            circles[-1]["vector"] = list(history("vectors")[i])
        start = kind == "receive" and sends.get((message[0], message[2]))
        if start:
            arrows.append({"from": start, "to": names[i], "tone": tone})
        if start and tone == "loss":
            notes.append(
                (f"sent at {message[-1]} ({start}), but received at {C} ({names[i]})", tone)
            )
    for m in messages():
        if m["state"] != "delivered" and (m["sender"], m["fields"]["n"]) in sends:
            arrows.append(
                {
                    "message": m,
                    "from": sends[m["sender"], m["fields"]["n"]],
                    "label": None,
                    "tone": "pending",
                }
            )
    # The lesson's axis has room for its whole run, so that no event moves.
    length = 15.9 if not BY_HAND else 11.5 if len(events) > 6 else 6.5
    return {
        "type": "events", "from": -0.5, "to": max(at + 0.9, length), "lanes": nodes(Process),
        "events": circles, "messages": arrows, "notes": notes[:1] or [""],
        "selectable": True, "steady": not BY_HAND,
    }


def with_cones(drawn):
    if len(drawn["events"]) < len(history("events")):
        return drawn
    names = [each["id"] for each in drawn["events"]]
    if CHOSEN not in names:
        return drawn
    related = list(zip(drawn["events"], relations(names.index(CHOSEN))))
    chosen = drawn["events"][names.index(CHOSEN)]

    def cone(relation, shade, limit, inner, margin):
        """On each lane its border lies just beyond the event that a message links to the choice."""
        edge = []
        for process in nodes(Process):
            own = [e["at"] for e, its in related if e["lane"] == process and its == relation]
            border = inner(own) + margin if own else limit
            edge.append(chosen["at"] if process == chosen["lane"] else border)
        while edge[-1] == limit:
            edge.pop()
        return {
            "label": f"{relation} of {CHOSEN}",
            "tone": TONES[relation],
            "shade": shade,
            "at": (edge + [None] * N)[:N],
        }

    others = ", ".join(e["id"] for e, its in related if its == "concurrent")
    cuts = [
        cone("past", "before", drawn["from"], max, 0.65),
        cone("future", "after", drawn["to"], min, -0.65),
    ]
    events = [{**e, "tone": TONES[its]} for e, its in related]
    notes = [f"concurrent with {CHOSEN}: {others or 'none'}"]
    if VECTORS and others and chosen["label"]:
        first = [e for e, its in related if its == "concurrent"][0]
        notes = [f"{first['id']} {first['label']} and {CHOSEN} {chosen['label']} are concurrent"]
    return {**drawn, "events": events, "cuts": cuts, "notes": notes}


@figure
def timestamps():
    kind = "Vector" if VECTORS else "Lamport" if LOGICAL else "Physical"
    drawn = {**diagram(True), "title": f"{kind} timestamps"}
    if len(drawn["events"]) < len(history("events")):
        drawn["title"] += f" of the latest {MOST_SHOWN} events"
    drawn["title"] += " (not to scale)"
    return with_cones(drawn) if BY_HAND and CHOSEN != "f" else drawn


@figure
def rule():
    drawn, events = timestamps(), history("events")
    if 0 < len(events) <= len(LETTERS) and CLOCK == "logical" and TICK:
        process, kind, (C, _), message = events[-1]
        before = ([0] + [event[2][0] for event in events[:-1] if event[0] == process])[-1]
        start = (
            f"max({before}, {message[-1]})"
            if kind == "receive" and ON_RECEIVE == "advance"
            else before
        )
        drawn["notes"] = [f"C({event_names()[-1]}) = {start} + 1 = {C}"]
        if (
            kind == "receive" and len(drawn["messages"]) == 1
        ):  # Crossing arrows have no room for a label.
            drawn["messages"][0]["label"] = f"Tm = {message[-1]}"
    return drawn


@figure
def cones():
    """An event’s past and future (not to scale)"""
    return with_cones(diagram(False))


@figure
def stamped_cones():
    """Timestamps and causality (not to scale)"""
    return with_cones(diagram(True))


@figure
def order():
    """The same events, sorted by timestamp and process"""
    stamps = [event[2] for event in history("events")]
    ranked = sorted(shown_events(), key=lambda i: stamps[i])
    drawn = diagram(True, ranked)
    names = [circle["id"] for circle in drawn["events"]]
    for circle, (C, index) in zip(drawn["events"], [stamps[i] for i in ranked]):
        circle["label"] = f"{C}.{index}" if BREAK_TIES else C
    if not BREAK_TIES:
        drawn["title"] = "The same events, sorted by timestamp alone"
        places = {circle["label"]: circle["at"] for circle in drawn["events"]}
        for circle in drawn["events"]:
            circle["at"] = places[circle["label"]]
    return {
        **drawn,
        "notes": ["total order: " + " ".join(names)] if BREAK_TIES else [],
    }


@metric
def chosen_timestamp():
    """Timestamp of the chosen event"""
    events = history("events")
    return events[PLACE][2][0] if PLACE < len(events) else None


@metric
def earlier_in_past():
    """Events with lower timestamps that are in its past"""
    if not relations():
        return None
    lower = [
        (e[0], its)
        for e, its in zip(history("events"), relations())
        if e[2][0] < chosen_timestamp()
    ]
    causes = [str(process) for process, its in lower if its == "past"]
    if not causes:
        return "none of them"
    return "all" if len(causes) == len(lower) else "at " + " and ".join(sorted(set(causes)))


@metric
def inversions():
    """Ordered pairs whose timestamps do not increase"""
    times = [event[2][0] for event in history("events")]
    return sum(times[a] >= times[b] for b, past in enumerate(pasts()) for a in past)


@metric
def unreceived():
    """Messages that were never received"""
    events = history("events")
    received = [message for _, kind, _, message in events if kind == "receive"]
    return sum(kind == "send" and m not in received for _, kind, _, m in events)


@observer(Process, "local", "send_message", "on_act")
def own_event(p, event):
    time = p.time()
    if not event.sent:
        p.begins("local event")
        p.completes(time if event.asked else f"timestamp {time}",
                    f"{p.id}’s local event has the timestamp {time}", words=f"timestamp {time}")
    elif event.asked:
        p.completes(time, f"{p.id}’s message carries the timestamp {time}",
                    words=f"timestamp {time}")
    else:
        to = event.sent[0]["receiver"]
        p.begins(f"message to {to}", durable=True, key=(p.id, p.actions))
        p.awaits("its arrival", f"{p.id}’s message has not reached {to} yet")


@observer(Process, "on_message")
def receipt(p, event):
    key, Tm = (event.sender, event.fields["n"]), event.fields["Tm"]
    if not event.recorded:
        return p.fails("rejected", f"{p.id} rejects a message from {event.sender}", key)
    headline = f"{p.id} receives {event.sender}’s message at clock value {p.time()}"
    if p.C <= Tm:
        headline = f"{p.id} receives a message at clock value {p.C}, although it was sent at {Tm}"
    p.completes(f"received at clock value {p.time()}", headline, key, wrong=p.C <= Tm)


@observer(Process, "lost")
def loss(p, event):
    p.because("does not resend the message", "the algorithm assumes that no message is lost")
    p.fails("never received", f"{event.receiver} never receives {p.id}’s message",
            (p.id, event.fields["n"]))


@observer(Process)
def tie(p, event):
    if not event.recorded:
        return
    tied = [event_names()[i] for i, each in enumerate(history("events")) if each[2] == (p.C, 0)]
    if len(tied) > 1:
        p.because("cannot order its event",
                  f"{tied[0]} and {tied[-1]} both have the timestamp {p.C}, "
                  "and nothing breaks a tie")
