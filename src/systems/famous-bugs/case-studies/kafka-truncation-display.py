@observer(Producer)
def records(producer, event):
    if event.handler == "on_next":
        value = event.sent[0]["fields"]["value"]
        producer.begins(f"record {value}")
        producer.awaits("an acknowledgement", f"Record {value} is not acknowledged")
    elif event.handler == "on_ack":
        value = event.fields["value"]
        producer.completes(
            "acknowledged", f"{event.sender} acknowledges record {value}", f"record {value}"
        )


@observer(Broker)
def takeovers(broker, event):
    has_changed = (broker.epoch, broker.id) != (event.before.epoch, event.before.leader)
    if broker.leader == broker.id and has_changed:
        missing = listed([value for epoch, offset, value in history("acknowledged")
                          if epoch < broker.epoch
                          and value not in [entry[1] for entry in broker.log[offset:offset + 1]]])
        broker.begins("takeover")
        if missing:
            broker.completes(
                f"lacks {missing}",
                f"{broker.id} leads without the acknowledged {missing}",
                wrong=True,
            )
        else:
            broker.completes("nothing lost", f"{broker.id} leads with every acknowledged record")
