"""Runs as a lecturer plays them in the playground."""

import json

from server.runs.sharing import links
from server.teaching.lectures.demos.outline import DemoRequest, EditedStop, demo_outline
from server.teaching.lectures.order import parse_order
from server.teaching.lectures.slides import Decks
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.walks import new_run

LOST = "add D; 3; add E; 3; latency E others 1200ms; 2; write x 2; 4; write x 3; ok; kill A; 12; restart A; 8"
STALE = "set apply 5s on B; 2; write x 2; 1; read x from B; 6; read x from B; 1"
SPLIT = "partition A; 0.5; write x 2; 12; heal; 6"


def played(cluster, script, **settings):
    """Play commands and seconds. `ok` waits for the last request, as the playground's hold does."""
    run = new_run(cluster, **({"replication": "async"} if cluster == "textbook" else {}) | settings)
    for line in script.split("; "):
        if line == "ok":
            while run.state["operations"][str(run.simulation.operation_count)]["outcome"] == "pending":
                run.step()
        elif line[0].isdigit():
            run.advance(run.now_us + round(float(line) * 1e6))
        else:
            run.command(line)
    return run


def link_of(run):
    return links.write_link(links.shared_run(run))


class Demo:
    """A demo, edited as the editor does."""

    def __init__(self, cluster, script, **settings):
        self.run = played(cluster, script, **settings)
        self.outline = finish(demo_outline(DemoRequest(link_of(self.run))))
        self.stops = self.outline["stops"]

    def before(self, command):
        """Return the stop just before the first use of a command."""
        line = [each.text for each in self.run.commands].index(command)
        return next(each for each in self.stops if each["line"] == line)

    def offers(self, command):
        request = DemoRequest(file=self.outline["file"], offers_at=self.before(command)["line"])
        return {
            json.loads(each["prediction"])["ask"]: each for each in finish(demo_outline(request))["offers"]
        }

    def ask(self, command, question):
        offer = self.offers(command)[question]
        self.before(command)["prediction"] = offer["prediction"]
        next(each for each in self.stops if each["line"] == offer["answer_line"])["marks"].append("answer")
        return self.save()

    def move(self, mark, stop):
        for each in self.stops:
            each["marks"] = [it for it in each["marks"] if it != mark] + [mark] * (each is stop)
        return self.save()

    def save(self):
        stops = [EditedStop(**each) for each in self.stops]
        self.outline = finish(demo_outline(DemoRequest(file=self.outline["file"], stops=stops)))
        return self

    def deck(self, title=""):
        order = parse_order(json.dumps({"order": [{"scenario_file": self.outline["file"], "title": title}]}))
        return finish(Decks(ours()).deck(order.entries[0].item))

    def slides(self, title=""):
        deck = self.deck(title)
        return [slide for name in deck.path if (slide := finish(deck.slide(name)))["kind"] != "run"]

    def answers(self):
        return [(each["question"]["ask"], each["title"]) for each in self.slides() if each["answer"]]
