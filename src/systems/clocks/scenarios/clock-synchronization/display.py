C1 = nodes(Client)[0]
ACTIONS = {
    "copy": "copies the time of S",
    "cristian": "uses Cristian’s algorithm",
    "ntp": "uses NTP",
}

TRUE_TIME = {"label": "true time", "points": [(0, 0), (300, 0)], "tone": "pending"}
ERROR_ROW = {"clock": lambda c: verdict(c.time() - true_time())} if BY_HAND else {}
show(Client, correction=lambda c: correction(c), **ERROR_ROW)
show(Server)
crash_words(Client, origin="its unanswered request", correction="its clock’s setting")
crash_words(Server, waiting="the requests that it has not answered")
message("request", "REQUEST")
message("reply", "REPLY", tone="reply")
lanes("C1", Server, "C2")


def whole(value):
    return str(round(value)).replace("-", "−")


def exact(value):
    return f"{round(value, 6) + 0.0:.6f}".rstrip("0").rstrip(".").replace("-", "−")


def verdict(error):
    return (
        f"{round(abs(error))} ms {'ahead' if error > 0 else 'behind'}"
        if round(error)
        else "correct"
    )


def settings(client):
    return [(*readings, delay) for c, _, delay, *readings in history("set") if c == client]


def correction(client):
    """By hand it is the latest one, because the user may put the clock wrong before each."""
    set_at = max([0] + [true for _, _, true, _, _ in settings(client.id)])
    if any(asker == client.id and time >= set_at for asker, _, _, time in history("exercises")):
        return None  # The figure shows an exercise, which corrects no clock.
    offsets = [offset for _, _, _, offset, _ in settings(client.id)]
    return f"{whole(sum(offsets[-1:] if BY_HAND else offsets))} ms"


def curve(client):
    """The clock's error at the start, before and after each setting, and now."""
    points = [(0, 0)]
    for _, T4, true, offset, _ in settings(client.id):
        points += [(true / 1000, T4 - true), (true / 1000, T4 + offset - true)]
    return points + [(true_time() / 1000, client.time() - true_time())]


def first_mishap():
    """A marker at the first message that was lost, or that took longer than any path does."""
    for m in messages():
        if m["state"] == "lost" or m["state"] == "delivered" and m["ended"] - m["sent"] > 25:
            label = f"{m['name']} {'lost' if m['state'] == 'lost' else 'delayed'}"
            return [{"at": m["sent"] / 1000, "label": label, "tone": "loss"}]
    return []


def plot(least, markers):
    fast, slow = states(Client, crashed=True)
    series = [] if markers else [TRUE_TIME]
    series.append({"label": "C1, fast", "points": curve(fast), "tone": "request"})
    series.append({"label": "C2, slow", "points": curve(slow), "tone": "group"})
    values = [-least, least] + [1.1 * error for line in series for _, error in line["points"]]
    y = {
        "label": "Clock minus true time (ms)",
        "min": min(values),
        "max": max(values),
        "markers": markers,
    }
    x = {"label": "Time (s)", "min": 0, "max": 300, "markers": first_mishap()}
    return {"type": "plot", "x": x, "y": y, "series": series}


@figure(every=2000)
def errors():
    """Clock error over time"""
    if first_mishap() and worst_error() > 20:
        return plot(
            25, [{"at": at, "label": f"limit: {whole(at)} ms", "tone": "loss"} for at in (20, -20)]
        )
    return plot(15 if POLLING == "periodic" else 33, [])


@figure(every=2000)
def bounds():
    """Clock error and its bound, if every poll is answered"""
    half, drift = (first_delay() or 0) / 2, DRIFT * 60_000
    label = f"bound: {whole(half)} ms (half the delay) + {whole(drift)} ms (drift)"
    # The long label goes on the lower bound, where it hides no peak of a curve.
    markers = [{"at": half + drift, "label": "bound"}, {"at": -half - drift, "label": label}]
    drawn = plot(1.55 * (half + drift), [{**each, "tone": "loss"} for each in markers])
    bias = first_error()
    if bias:
        points = [(settings(C1)[0][2] / 1000, bias), (300, bias)]
        drawn["series"].append({"label": f"{bias:+.0f} ms", "points": points, "tone": "timer"})
    return drawn


def formulas(method, delay, offset, new):
    return {
        "copy": [f"new time = T3 = {new}"],
        "cristian": [f"round trip = T4 − T1 = {delay}", f"new time = T3 + {delay} / 2 = {new}"],
        "ntp": [
            f"round-trip delay = (T4 − T1) − (T3 − T2) = {delay}",
            f"offset = ((T2 − T1) + (T3 − T4)) / 2 = {offset}",
            f"new time = T4 + offset = {new}",
        ],
    }[method]


def calculation(client, zero, T4, true, offset, delay):
    lines = formulas(METHOD, whole(delay), whole(offset), whole(T4 + offset - zero))
    error = T4 + offset - true
    result = f"S now reads {whole(true - zero)}, so {client} is {verdict(error)}"
    return lines + [(result, "loss" if round(error) else "reply")]


def flaw_of(readings):
    """Why no exchange can have these readings, or None"""
    for each in readings:
        if not isinstance(each, (int, float)):
            return f"“{each}” is not a number"
    T1, T2, T3, T4 = readings
    if T4 < T1:
        return "the reply would arrive (T4) before the request is sent (T1)"
    if T3 < T2:
        return "S would reply (T3) before the request arrives (T2)"
    if round((T4 - T1) - (T3 - T2), 6) < 0:
        return "S would take longer (T3 − T2) than the whole round trip (T4 − T1)"


def exercise_figure(client, method, readings):
    """Readings do not tell how long each way took, so the figure is not to scale."""
    delay, offset = estimate(method, *readings)
    places = zip(["T1", "T2", "T3", "T4"], [client, "S", "S", client], readings)
    events = [{"id": name, "lane": lane, "at": i, "label": f"{name} = {exact(reading)}"}
              for i, (name, lane, reading) in enumerate(places)]
    if method == "cristian":
        events[1]["label"] = None
    arrows = [{"from": start, "to": end, "label": name, "tone": name, "message": ""}
              for start, end, name in [("T1", "T2", "request"), ("T3", "T4", "reply")]]
    notes = formulas(method, exact(delay), exact(offset), exact(readings[3] + offset))
    return {
        "type": "events", "title": f"{client} {ACTIONS[method]} on your readings (not to scale)",
        "lanes": ["S", client], "from": -0.4, "to": 3.4, "events": events, "messages": arrows,
        "notes": notes + [(f"the new time is off by at most {exact(delay / 2)}", "reply")],
    }


def with_own_ids(drawn, name):
    """Each exchange has its own ids, so that no mark of an earlier one stands at its events."""
    ids = {each["id"]: f"{each['id']} of {name}" for each in drawn["events"]}
    return {
        **drawn,
        "events": [{**each, "id": ids[each["id"]]} for each in drawn["events"]],
        "messages": [{**each, "from": ids[each["from"]], "to": ids.get(each["to"], each["to"])}
                     for each in drawn["messages"]],
    }


@figure
def exchange():
    polls = [(m["sender"], m["fields"]["T1"], m["sent"]) for m in messages()
             if m["sender"] == C1 or BY_HAND and m["name"] == "request"]
    client, T1, start = polls[-1] if polls else (C1, 0, 0)
    for asker, method, readings, time in reversed(history("exercises")):
        if time >= start and not flaw_of(readings):
            return with_own_ids(exercise_figure(asker, method, readings), f"exercise at {time}")
    # Readings are shown from the nearest whole second.
    zero = 0 if BY_HAND else round(T1 / 1000) * 1000
    legs = {
        m["name"]: m
        for m in messages()
        if m["fields"]["T1"] == T1 and client in (m["sender"], m["receiver"])
    }
    events, arrows = [], []
    for m, (first, second) in zip(legs.values(), [("T1", "T2"), ("T3", "T4")]):
        has_arrived = m["state"] == "delivered"
        ends = [(first, m["sender"], m["sent"]), (second, m["receiver"], m["ended"])]
        for name, lane, at in ends if has_arrived else ends[:1]:
            reading = legs.get("reply", m)["fields"].get(name, at + (T1 - start) * (lane == client))
            label = f"{name} = {whole(reading - zero)}" if name != "T2" or METHOD == "ntp" else None
            events.append({"id": name, "lane": lane, "at": at, "label": label})
        label = f"{m['name']}, {whole(m['ended'] - m['sent'])} ms" if has_arrived else m["name"]
        end = second if has_arrived else m["receiver"]
        arrows.append({"from": first, "to": end, "label": label, "message": m})
    if "reply" in legs:
        wait = legs["reply"]["fields"]["T3"] - legs["reply"]["fields"]["T2"]
        # Beside long delays, T2 and T3 would touch.
        extra = max(0, (events[-1]["at"] - start) / 4 - wait) * BY_HAND
        events = [{**each, "at": each["at"] + extra * (each["id"] > "T2")} for each in events]
        arrows.append({"from": "T3", "to": "T2", "label": f"{whole(wait)} ms", "undirected": True})
    notes = [
        line
        for own in settings(client)
        if own[0] == T1
        for line in calculation(client, zero, *own[1:])
    ]
    title = f"{client} starts {verdict(T1 - start)}, and {ACTIONS[METHOD]}"
    title += " (not to scale)" if BY_HAND else ""
    return with_own_ids({
        "type": "events", "lanes": ["S", client],
        "title": title if polls or not BY_HAND else "No client has asked yet",
        "from": start - 3, "to": max([start + 28] + [each["at"] for each in events]) + 3,
        "events": events, "messages": arrows, "notes": (notes + [""] * 4)[:4],
    }, f"poll {len(polls)}")


@metric("ms")
def first_error():
    """C1's error after its first setting"""
    for _, T4, true, offset, _ in settings(C1):
        return round(T4 + offset - true)


@metric("ms")
def worst_error():
    """Largest clock error"""
    return round(max(abs(error) for c in states(Client, crashed=True) for _, error in curve(c)))


@metric("ms")
def skew():
    """Difference between the clients at the end"""
    first, second = states(Client, crashed=True)
    return round(abs(first.time() - second.time()))


@metric
def adjustments():
    """Times that a clock was set"""
    return len(history("set"))


@metric("ms")
def first_drift():
    """C1's error before its first setting"""
    for _, T4, true, _, _ in settings(C1):
        return round(T4 - true)


@metric("ms")
def first_delay():
    """Round-trip delay of C1's first setting"""
    for _, _, _, _, delay in settings(C1):
        return round(delay)


def await_time(c, cause):
    what = "gets no further correction" if settings(c.id) else "does not get the time"
    c.awaits("a reply", f"{c.id} {what}, and its clock drifts on", cause=cause)


@observer(Client, "start")
def no_polling(c, event):
    if POLLING == "never" and true_time() == 0 and not BY_HAND:
        c.begins("synchronization")
        c.fails("no poll", f"{c.id} never sets its clock")


@observer(Client, "on_poll", "synchronize")
def poll(c, event):
    """A synchronization lasts until the clock is set, however many polls that takes."""
    if BY_HAND and event.before.origin is not None:
        c.fails("replaced", f"{c.id} asks again before it has a reply", "synchronization")
    c.begins("synchronization")
    await_time(c, "poll")


def report_setting(c):
    _, T4, true, _, delay = settings(c.id)[-1]
    error, previous = c.time() - true, ([0] + [each[2] for each in settings(c.id)])[-2]
    is_wrong = abs(error) > min(delay, MAX_DELAY) / 2
    polls = sum(m["sender"] == c.id and m["sent"] > previous for m in messages())
    headline = f"After synchronizing, {c.id}’s clock is {verdict(error)}"
    if polls > 1 and not (BY_HAND or is_wrong):
        headline = f"{c.id} sets its clock only at a later poll, when it is {verdict(T4 - true)}"
    c.begins("synchronization")  # An unchecked duplicate makes a further one.
    c.completes(f"clock is {verdict(error)}", headline, wrong=is_wrong)


@observer(Client, "on_reply")
def reply(c, event):
    if "set" in event.recorded:
        report_setting(c)
    elif event.before.origin != c.origin:
        await_time(c, "discarded")
        if BY_HAND:
            c.fails("reply discarded", f"{c.id} discards the slow reply, and keeps its old time")


@observer(Client, Server, "lost")
def loss(node, event):
    often = "once a minute" if POLLING == "periodic" and not BY_HAND else "once"
    for c in states(Client):
        if c.id in (node.id, event.receiver) and c.origin == event.fields["T1"]:
            c.because("goes on drifting", f"it cannot notice the loss, and asks S only {often}")
            await_time(c, "lost")


@observer(Client, "ntp", "cristian")
def exercise(c, event):
    _, method, readings, _ = event.recorded["exercises"][0]
    if flaw_of(readings):
        return c.fails("impossible readings", f"These readings are impossible: {flaw_of(readings)}")
    delay, offset = estimate(method, *readings)
    c.because(f"estimates S’s time at T4 as {exact(readings[3] + offset)}",
              f"it assumes that the reply took {exact(delay / 2)}, half of the delay")
    c.completes(f"offset {exact(offset)}, delay {exact(delay)}",
                f"The offset is {exact(offset)}, and the round-trip delay is {exact(delay)}")
