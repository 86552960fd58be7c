B1, B2, B3 = nodes(Bank)
TRANSFERS_SHOWN = 4
WINDOW = 40  # A Sandbox's figure is drawn from this many of the latest messages.
USUAL_MS = 6  # No message takes longer unless it is delayed.
LANES = [B2, B1, B3]  # The initiator's markers cross no other lane.

show(
    Bank,
    balance=lambda b: f"${b.balance}",
    recorded=lambda b: None if b.recorded is None else (f"${b.recorded}", "strong"),
    bar=lambda b: ("recording", "pending") if b.awaited else None,
)
crash_words(Bank, balance="its balance of ${}", recorded="its part of the snapshot")
message("transfer", lambda amount: f"${amount}", tone="request")
message("marker", lambda number=None: f"MARKER {number}" if number else "MARKER", tone="timer")
lanes(LANES)


def dollars(amounts):
    return " + ".join(f"${amount}" for amount in amounts)


def channel_state(bank, peer):
    amount = sum(bank.channel[peer])
    if peer in bank.awaited:
        return (f"from {peer}: ${amount} so far", "pending")
    return (f"from {peer}: ${amount}", "reply" if amount else "plain")


def part(bank):
    """Its part of the snapshot: a balance, and the money on each incoming channel"""
    if bank.recorded is None:
        return []
    channels = [channel_state(bank, peer) for peer in bank.peers if MARKERS != "none"]
    number = f" (no. {bank.number})" if NUMBERED else ""
    return [(f"balance ${bank.recorded}{number}", "strong")] + channels


on_stage(Bank, part=part, durable=["part"] if SAVED else [])
CHANNELS = [[str(a), str(b)] for a in LANES for b in LANES if a != b]
stage("graph", history="right", share=0.45, links=CHANNELS, machines=[{
    "names": [str(bank)], "at": [at], "width": 88,
    "inside": [{"state": "balance", "label": "has"}],
    "outside": [{"state": "part", "as": "list", "room": 3, "width": 168,
                 "label": f"{bank} has recorded"}],
} for bank, at in zip(LANES, [[0, 1], [1, 0], [2, 1]])])


def cuts():
    """When each bank last recorded, if that was for the latest snapshot"""
    if not NUMBERED:
        return {bank: time for bank, kind, time in history("events") if kind == "cut"}
    number = latest()
    return {b.id: history(f"cuts of {b.id}")[-1] for b in states(Bank, crashed=True)
            if b.number == number > 0}


def traffic(log):
    """Its transfers, and its markers of the latest snapshot"""
    number = latest()
    return [m for m in log if m["fields"].get("number", number) == number]


def precedes_cut(m, end):
    """Whether a transfer is "sent" or has "ended" before that bank records, even at one instant"""
    side = "sender" if end == "sent" else "receiver"
    bank, time = m[side], m[end]
    if time != cuts().get(bank):
        return time < cuts().get(bank, float("inf"))
    kinds = [kind for b, kind, at in history("events") if (b, at) == (bank, time)]
    ties = [each["id"] for each in messages()
            if (each["name"], each[side], each[end]) == ("transfer", bank, time)]
    last_cut = max([i for i, kind in enumerate(kinds) if kind == "cut"], default=len(kinds))
    return ties.index(m["id"]) < kinds[:last_cut].count(end)


def event_of(m, end, number):
    """An event is (time, bank, side of the cut, number). A marker at the cut shares its event."""
    bank = m["sender" if end == "sent" else "receiver"]
    if m["name"] == "marker" and m[end] == cuts().get(bank):
        return (m[end], bank, 0, 0)
    if m["name"] == "marker" and end == "sent":
        return (m[end], bank, 1, 0)
    return (m[end], bank, -1 if precedes_cut(m, end) else 1, number)


def crossing(m):
    """How a transfer lies to the cut, once both its banks have recorded."""
    if m["sender"] in cuts() and m["receiver"] in cuts() and m["state"] == "delivered":
        sides = (precedes_cut(m, "sent"), precedes_cut(m, "ended"))
        return {(True, False): "in transit", (False, True): "counted twice"}.get(sides)


def summary():
    if total() is None:
        log = messages(without=["marker"])
        moving = [m["fields"]["amount"] for m in log if m["state"] == "in transit"]
        owned = sum(b.balance for b in states(Bank, crashed=True)) + sum(moving)
        return (f"The banks {'own' if owned == MONEY else 'began with'} ${MONEY} in all", "muted")
    text = dollars(b.recorded for b in states(Bank, crashed=True))
    text += f" + ${transit()} in channels" if transit() else ""
    if is_short_by_losses(total()):
        return (f"{text} = ${total()}, and ${MONEY - total()} was lost", "timer")
    return (
        (f"{text} = ${MONEY}", "reply")
        if total() == MONEY
        else (f"{text} = ${total()}, not ${MONEY}", "loss")
    )


def name_in(shown, event):
    """With several snapshots, an event keeps its name when a cut passes it or older ones go."""
    time, bank, _, number = event
    return str((time, bank, number and shown[number - 1]["id"]) if NUMBERED else event)


def diagram(shown, has_cut=True, marks_crossings=True):
    banks = [b for b in states(Bank, crashed=True) if has_recorded(b)]
    recorded = {(cuts()[b.id], b.id, 0, 0): b.recorded for b in banks}
    events = {event: {"text": f"${amount}", "tone": "strong"} for event, amount in recorded.items()}
    arrows, causes, slow = [], {}, set()
    for number, m in enumerate(shown, 1):
        start = event_of(m, "sent", number)
        end = event_of(m, "ended", number) if m["state"] == "delivered" else None
        # B1's fan has one label.
        is_named = not has_cut or (m["sender"], m["receiver"]) != (B1, B3)
        arrow = {"message": m, "from": name_in(shown, start)}
        arrow["label"] = "marker" if is_named else None
        events.setdefault(start, {})
        if m["state"] == "delivered":
            events.setdefault(end, {})
            causes[end], arrow["to"] = start, name_in(shown, end)
            if m["ended"] - m["sent"] > USUAL_MS:
                slow.add(end)
        if m["name"] == "transfer":
            how = crossing(m) if marks_crossings else None
            arrow.update(
                label=None,
                tone={"in transit": "reply", "counted twice": "loss", None: "request"}[how],
            )
            label = f"${m['fields']['amount']} {how or ''}".strip()
            channel = states(Bank, crashed=True)[m["receiver"].index - 1].channel[m["sender"]]
            if (
                how == "in transit"
                and MARKERS != "none"
                and total()
                and m["fields"]["amount"] not in channel
            ):
                label, arrow["tone"] = f"${m['fields']['amount']} not recorded", "loss"
            named = end if how == "in transit" and MARKERS != "none" else start
            # A user's transfers may cross, or end side by side, so each label names its own way.
            if BY_HAND and sum(each["name"] == "transfer" for each in shown) > 1:
                arrow["label"] = f"{m['sender']}→{m['receiver']} {label}"
            else:
                events[named]["label"] = label
            for event in [start, end] if end else [start]:
                events[event]["tone"] = arrow["tone"]
        arrows.append(arrow)
    # Events stand in the order of their times, but close together, which keeps the markers steep.
    # Only a delayed message is drawn longer.
    places, free, at = {}, {}, 0
    for event in sorted(events):
        if event in slow and 0 < event[0] - cuts().get(event[1], 0) < 0.1:
            at += 1.7  # It has waited behind the marker, and arrives just after it.
        else:
            length = 6.8 if event in slow else 2.2
            at = max(at + 0.4, free.get(event[1], 0.7), places.get(causes.get(event), -2) + length)
        if event in recorded:
            at = max(at, free.get(event[1], 0.7) + 1, 3.6 if MARKERS == "none" else 0)
        places[event], free[event[1]] = at, at + (2.4 if event in recorded else 1.2)
    # A recorded balance is the state just before the marker, so all markers lie after the cut.
    edge = {event[1]: places[event] - 0.9 for event in recorded}
    line = {
        "label": "before the cut",
        "at": [edge.get(bank) for bank in LANES],
        "shade": "before",
        "tone": "group",
    }
    return {
        "type": "events",
        "from": 0,
        # A recorded balance leaves room for one more event, so that runs have the same scale.
        "to": max([12 if has_cut else 7]
                  + [at + (2.7 if e in recorded else 1) for e, at in places.items()]),
        "events": [
            {"id": name_in(shown, e), "lane": e[1], "at": places[e], **its}
            for e, its in events.items()
        ],
        "steady": has_cut,
        "lanes": LANES,
        "messages": arrows,
        "notes": [summary()],
        "cuts": [line] if has_cut and len(edge) == 3 else [],
    }


def makes_cut(m):
    """A transfer, a marker that makes its receiver record, or one of B1's that still may"""
    time = cuts().get(m["receiver"])
    return (
        m["name"] == "transfer"
        or m["state"] == "lost"
        or (m["ended"] == time if time else m["sender"] == B1)
    )


def lesson_figure(draw):
    """These draw a whole run with one snapshot, so a Sandbox with several goes without them."""
    return draw if NUMBERED and BY_HAND else figure(draw)


@lesson_figure
def cut():
    """The transfers and the cut (not to scale)"""
    return diagram([m for m in messages() if makes_cut(m)])


@lesson_figure
def incoming():
    """All transfers, and the markers to and from B1"""
    shown = [m for m in messages() if makes_cut(m) or B1 in (m["sender"], m["receiver"])]
    # The transfers look alike until the snapshot is complete, so that a step can ask about them.
    return diagram(shown, marks_crossings=total() is not None)


def recent(log):
    """A Sandbox goes on, so it leaves out the older transfers, unless they cross the cut."""
    times, never = cuts(), float("inf")
    older = [m for m in log if m["name"] == "transfer"][:-TRANSFERS_SHOWN]
    hidden = {m["id"] for m in older if m["state"] == "lost" or m["state"] == "delivered" and (
        m["ended"] < times.get(m["receiver"], never) or m["sent"] > times.get(m["sender"], never))}
    return [m for m in log if m["id"] not in hidden]


@figure
def progress():
    """Transfers, and markers at B1 (not to scale)"""
    log = recent(traffic(messages(last=WINDOW))) if NUMBERED else messages()
    drawn = diagram([m for m in log if makes_cut(m) or B1 in (m["sender"], m["receiver"])])
    title = "Recent transfers, and selected markers"
    return {**drawn, "title": title} if NUMBERED else drawn


@lesson_figure
def transfers():
    """The cut, without the markers (not to scale)"""
    drawn = cut()
    return {
        **drawn,
        "messages": [arrow for arrow in drawn["messages"] if arrow["message"]["name"] != "marker"],
    }


@lesson_figure
def overtaking():
    """From the first marker on"""
    start = min(cuts().values(), default=0)
    return diagram(
        [m for m in messages() if makes_cut(m) and (m["ended"] or start + 1) > start], has_cut=False
    )


def graph(edges):
    boxes = [
        {"id": b.id, "at": at, "note": "not recorded"} if b.recorded is None
        else {"id": b.id, "at": at, "note": "record lost"} if not b.is_running()
        else {"id": b.id, "at": at, "note": f"${b.recorded}", "tone": "strong"}
        for b, at in zip(states(Bank, crashed=True), [(0, 0), (2, 0), (1, 2)])
    ]
    return {"type": "graph", "nodes": boxes, "edges": [{**edge, "bend": 0} for edge in edges]}


def channel(bank, peer):
    edge, amounts = {"from": peer, "to": bank.id, "message": ""}, dollars(bank.channel[peer])
    for m in messages():
        is_missed = m["state"] == "lost" or bank.recorded is None
        if (m["name"], m["sender"], m["receiver"]) == ("marker", peer, bank.id) and is_missed:
            return {"message": m, "label": "marker"}
    if bank.recorded is None or not bank.is_running():
        return {**edge, "tone": "muted"}
    if peer in bank.awaited:
        return {
            **edge,
            "label": f"recording: {amounts}" if amounts else "recording",
            "tone": "pending",
        }
    return {**edge, "label": amounts or "empty", "tone": "reply" if amounts else "plain"}


@lesson_figure
def snapshot():
    """The recorded state of each bank and each channel"""
    pairs = [(bank, peer) for bank in states(Bank, crashed=True) for peer in bank.peers]
    closed = sum(
        bank.is_running() and bank.recorded is not None and peer not in bank.awaited
        for bank, peer in pairs
    )
    title = f"Only {closed} of {len(pairs)} channels recorded" if closed < len(pairs) else None
    return {**graph([channel(bank, peer) for bank, peer in pairs]), "title": title}


@lesson_figure
def spreading():
    """Markers that have arrived, and markers in flight"""
    return graph([
        {"message": m, "label": "marker arrived" if m["state"] == "delivered" else "marker"}
        for m in messages() if m["name"] == "marker"
    ])


@metric
def total():
    """Dollars in the snapshot"""
    return snapshot_total()


@metric
def transit():
    """Dollars recorded in channels"""
    return (
        None if total() is None else total() - sum(b.recorded for b in states(Bank, crashed=True))
    )


@metric
def last_transfer():
    """Where the last transfer to B1 is counted"""
    received = [m for m in messages() if m["name"] == "transfer" and m["receiver"] == B1]
    if total() is None or not received:
        return None
    m = received[-1]
    if not precedes_cut(m, "sent"):
        return "twice" if crossing(m) else "at its sender"
    if m["state"] == "delivered" and not crossing(m):
        return "at B1"
    recorded = states(Bank, crashed=True)[0].channel[m["sender"]]
    return "in the channel" if m["fields"]["amount"] in recorded else "nowhere"


@metric
def markers():
    """Markers sent"""
    return sent("marker")


def gap():
    """What the snapshot lacks, and the sentence about it"""
    banks = states(Bank, crashed=True)
    for b in [] if SAVED else banks:
        times = [each[:2] for each in history("events")].count((b.id, "cut"))
        times = has_recorded(b) if NUMBERED else times
        if times > (b.is_running() and b.recorded is not None):
            return f"{b.id}’s lost part", f"{b.id}’s crash erases its part of the snapshot"
    parts = [b.id for b in banks if not has_recorded(b)]
    if parts:
        return (
            f"{listed(parts)} to record",
            f"The snapshot stays incomplete without {listed(parts)}",
        )
    waiting = [b for b in banks if b.awaited]
    if len({listed(b.awaited) for b in waiting}) != 1:
        return "several markers", "The snapshot cannot end while markers are missing"
    what = f"a marker from {listed(waiting[0].awaited)}"
    return what, f"{listed([b.id for b in waiting])} cannot finish the snapshot without {what}"


def miscount():
    """Names the transfer that makes the total wrong, if a single one does"""
    log, errors = traffic(messages(without=["transfer"])), []
    for m in messages(without=["marker"]):
        a, b, amount = m["sender"], m["receiver"], m["fields"]["amount"]
        closed = [
            each["ended"] or 0
            for each in log
            if (each["name"], each["sender"], each["receiver"]) == ("marker", a, b)
        ]
        has_arrived = m["state"] == "delivered" and (
            precedes_cut(m, "ended") or RECORDING and m["ended"] < max([0] + closed)
        )
        error = amount * (has_arrived - precedes_cut(m, "sent"))
        errors += [(error, f"${amount} from {a} to {b}")] if error else []
    if [error for error, _ in errors] != [total() - MONEY]:
        return ""
    return (
        f", because it counts the {errors[0][1]} twice"
        if total() > MONEY
        else f", because it misses the {errors[0][1]}"
    )


def has_further_copy(b, event):
    """Whether the fault that has lost a marker may still lose its other copy"""
    is_dropped = connected(b.id, event.receiver) and event.receiver in states(Bank)
    return (
        is_dropped
        and "amount" not in event.fields
        and any(
            (m["name"], m["sender"], m["state"]) == ("marker", b.id, "in transit")
            for m in messages()
        )
    )


def latest_key():
    return ("snapshot", latest())


def progress_words():
    """The Sandbox's row belongs to the bank that began, so it names the banks that wait."""
    missed = {m["receiver"] for m in traffic(messages(last=WINDOW, without=["transfer"]))
              if m["state"] == "lost"}
    if missed:
        return f"stuck: a marker never reached {listed(missed)}"
    what, _ = gap()
    waiting = [b.id for b in states(Bank, crashed=True) if b.awaited]
    return f"waits at {listed(waiting)} for {what}" if "marker" in what else f"waits for {what}"


def await_rest(b, cause):
    b.awaits(*gap(), latest_key(), cause=cause)
    if BY_HAND and NUMBERED:
        b.reports(progress_words(), latest_key())


@observer(Bank, "transfer")
def payment(b, event):
    amount, to = event.fields["amount"], event.fields["to"]
    if event.sent:
        b.completes(f"${b.balance} left", f"{b.id} sends ${amount} to {to}, and keeps ${b.balance}")
    else:
        b.fails("too little money", f"{b.id} cannot pay ${amount}")


@observer(Bank, "on_snapshot", "on_marker")
def own_record(b, event):
    if event.recorded and b.number < latest():
        if event.asked:
            b.fails("out of date", f"{b.id} starts snapshot {b.number}, which others have passed")
    elif event.recorded:
        b.begins("snapshot", shared=True, key=latest_key())
        b.fails("abandoned", f"Snapshot {b.number - 1} is abandoned for a new one",
                ("snapshot", b.number - 1))
        arrived = [m for m in traffic(messages(last=WINDOW))
                   if m["name"] == "marker" and m["state"] == "delivered"]
        forgotten = b.awaited & {m["sender"] for m in arrived if m["receiver"] == b.id}
        if forgotten:
            b.because(f"waits again for a marker from {listed(forgotten)}",
                      "it has forgotten the one from before its crash")
    elif event.asked:
        b.fails("already recorded", f"{b.id} has already recorded ${b.recorded}")


@observer(Bank, "start")
def restart(b, event):
    if true_time() > 0 and not SAVED:
        b.because(f"starts again with ${b.balance}", "it has not saved its balance")


@observer(Bank, "lost")
def loss(b, event):
    if not has_further_copy(b, event):
        b.because(f"does not resend the {'money' if 'amount' in event.fields else 'marker'}",
                  "the algorithm assumes that no message is lost")
    if not is_complete():
        await_rest(b, (event.fields, event.receiver))


def is_complete():
    return total() is not None and (SAVED or len(states(Bank)) == Bank.count)


@observer(Bank, "start", "crash", "on_snapshot", "on_marker", "on_transfer")
def result(b, event):
    if not is_complete():
        parts = [(each.recorded, len(each.awaited), each.channel) for each in states(Bank)]
        return await_rest(b, parts)
    if event.before.awaited:
        b.because("completes the last part of the snapshot",
                  "a marker has now arrived on each of its incoming channels")
    if is_short_by_losses(total()):
        rest = f"holds the ${total()} that is left"
        return b.completes(f"${total()}", f"The snapshot {rest}", latest_key(), words=rest)
    error = "" if total() == MONEY else f", not ${MONEY}{miscount()}"
    b.completes(f"${total()}", f"The snapshot holds ${total()}{error}", latest_key(),
                wrong=error and f"not ${MONEY}", words=f"holds ${total()}")
