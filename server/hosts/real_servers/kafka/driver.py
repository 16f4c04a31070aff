"""Three Kafka brokers, a separate KRaft controller, and one topic with one partition on all brokers.

A broker advertises the same addresses to everyone, so a proxy in front of it couldn't cut a single link.
Instead, it has one listener for each caller, and each broker uses its own as `inter.broker.listener.name`.
"""

from __future__ import annotations

from base64 import urlsafe_b64encode
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import ClassVar, NamedTuple

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.kafka import jars, protocol
from server.hosts.real_servers.kafka.protocol import Broker, KafkaRecord, PartitionMetadata
from server.hosts.real_servers.links import LOOPBACK, free_ports
from server.hosts.real_servers.problems import NotHere, Rejected, Unanswered, wait_for
from server.simulator.cluster.commands import Command, SetSetting, refuse
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.cluster.settings import MILLISECOND

CONTROLLER = "controller"
CONTROLLER_ID = 9
CLUSTER_ID = "Zm9sbG93LXRoZS1sZWFkZQ"
JAVA_OPTIONS = (
    "-Xmx256m",
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-XX:-UsePerfData",
    "-Djava.io.tmpdir=.",
    "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
)
"""They make a small JVM that starts quickly and writes nothing outside its folder."""
CONFIGURATION = {
    "controller.listener.names": "CONTROLLER",
    "num.network.threads": "1",
    "num.io.threads": "2",
    "background.threads": "2",
    "log.cleaner.dedupe.buffer.size": "2000000",
    "initial.broker.registration.timeout.ms": "3600000",
}
PRODUCER_PARAMETERS = ("acks", "request.timeout.ms")
TOPIC_PARAMETERS = ("min.insync.replicas", "unclean.leader.election.enable")
FEATURES = ("eligible.leader.replicas.version",)


class BrokerView(NamedTuple):
    """The partition as one broker sees it."""

    leader: NodeId | None
    in_sync: tuple[NodeId, ...]
    high_watermark: int
    speaks_for_controller: bool
    """True for the first running broker that can reach the controller."""


class KafkaCluster(RealCluster):
    """The driver of Kafka. Its producer doesn't retry."""

    title = "Kafka"
    others = (CONTROLLER,)
    has_watermark = True
    refusals: ClassVar[Mapping[str, str]] = {
        "rejoin": "A broker rejoins by itself as soon as it hears from the controller.",
        "rewind": "A follower truncates its log by itself as soon as it fetches from the leader.",
    }
    policies: ClassVar[Mapping[str, str]] = {"nobody": "0", "async": "1", "sync": "all"}

    @classmethod
    def check(cls, command: Command) -> None:
        """Refuse more partitions, too."""
        super().check(command)
        if isinstance(command, SetSetting) and command.setting == "num.partitions":
            refuse("The topic on real Kafka always has one partition here.")

    # --- starting -----------------------------------------------------------------------------------

    def find(self) -> str:
        """Find Java and the jars."""
        self._java = jars.find_java()
        self._jars, version = jars.find_jars()
        return version

    def start(self) -> None:
        """Start all four processes and create the topic."""
        self.copy_jars()
        if timeout_ms := self.parameters.get("request.timeout.ms"):
            self.operation_timeout_us = int(timeout_ms) * MILLISECOND
        self._ports = free_ports(self.cleanup)
        self._brokers = {node: Broker(next(self._ports)) for node in self.nodes}
        self._order = list(range(len(self.nodes)))
        """The brokers' ids, the preferred leader first."""
        controller_port = next(self._ports)
        self._prepare_controller(controller_port)
        for node in self.nodes:
            self._prepare_broker(node, controller_port)
        self._prepare_classes()
        self.boot(CONTROLLER, *self.nodes)
        topic = {name: text for name, text in self.parameters.items() if name in TOPIC_PARAMETERS}
        self._brokers[self.nodes[0]].create_topic(self._order, topic)
        wait_for(lambda: all(self.store(node) == {} for node in self.nodes), "the topic")
        wait_for(lambda: self.in_sync() == list(self.nodes), "a full ISR")
        if self.leader() != self.nodes[0]:  # A busy machine has made it miss a heartbeat.
            self.switchover(self.nodes[0])

    def copy_jars(self) -> None:
        """Put the jars into the scratch folder. The first time, that downloads them."""
        if not self._jars.exists():
            jars.download(self._jars, self.scratch.unfinished)
        self.scratch.copy(self._jars, "jars")

    def run_tool(self, *arguments: str) -> str:
        """Run one of Kafka's classes, and return its output."""
        return self.scratch.run(self._command(*arguments))

    def _prepare_controller(self, port: int) -> None:
        own = {"process.roles": "controller", "listeners": f"CONTROLLER://{LOOPBACK}:{port}"}
        self._write_configuration(CONTROLLER, CONTROLLER_ID, port, own)
        features = [f"--feature={name}={text}" for name, text in self.parameters.items() if name in FEATURES]
        options = ("format", "--cluster-id", CLUSTER_ID, "--config", f"{CONTROLLER}.properties", *features)

        def build(folder: Path) -> None:
            self.run_tool("kafka.tools.StorageTool", *options)
            (self.scratch.root / CONTROLLER).rename(folder)

        self.scratch.copy(self.scratch.template(f"kraft-{self.version}", repr(options), build), CONTROLLER)

    def _prepare_broker(self, node: NodeId, controller_port: int) -> None:
        listening = {f"FROM_{node}": self._brokers[node].port}  # It never calls itself, so clients use that.
        advertised = dict(listening)
        for caller in self.nodes:
            if caller != node:
                port = listening[f"FROM_{caller}"] = next(self._ports)
                advertised[f"FROM_{caller}"] = self.links.proxy(caller, node, port)
        own = {
            "process.roles": "broker",
            "listeners": _listeners(listening),
            "advertised.listeners": _listeners(advertised),
            "inter.broker.listener.name": f"FROM_{node}",
            "listener.security.protocol.map": ",".join(
                f"{name}:PLAINTEXT" for name in (*listening, "CONTROLLER")
            ),
        }
        number = self.nodes.index(node)
        self._write_configuration(node, number, self.links.proxy(node, CONTROLLER, controller_port), own)
        self.scratch.folder(node)
        self._format(node)

    def _format(self, node: NodeId) -> None:
        """Write all that formatting gives a broker, which saves starting a JVM."""
        number = self.nodes.index(node)
        # The directory's id survives a wipe. With a new one, the controller only elects the broker if it
        # reports its replica's move before it's unfenced, and that is a race.
        directory = urlsafe_b64encode(b"directory-of-%03d" % number).decode().rstrip("=")
        identity = {"version": 1, "cluster.id": CLUSTER_ID, "node.id": number, "directory.id": directory}
        self.scratch.write(f"{node}/meta.properties", _properties(identity))

    def _prepare_classes(self) -> None:
        """Keep the classes that a broker loads in an archive. Every later JVM starts in half the time."""

        def build(folder: Path) -> None:
            self.scratch.folder(folder.name)
            node, option = self.nodes[0], f"-XX:ArchiveClassesAtExit={folder}/broker.jsa"
            self.launch(CONTROLLER)
            broker = self.scratch.spawn(node, self._command(option, "kafka.Kafka", f"{node}.properties"))
            wait_for(lambda: not broker.is_running or self.is_ready(node), "the first broker")
            broker.stop()
            self.processes[CONTROLLER].stop()

        recipe = repr((JAVA_OPTIONS, self._java.stat().st_mtime, self._jars.stat().st_mtime))
        self.scratch.copy(self.scratch.template(f"classes-{self.version}", recipe, build), "classes")

    def _write_configuration(self, name: Address, number: int, port: int, own: Mapping[str, str]) -> None:
        elsewhere = (*PRODUCER_PARAMETERS, *TOPIC_PARAMETERS, *FEATURES)
        settings = {
            **CONFIGURATION,
            **{each: text for each, text in self.parameters.items() if each not in elsewhere},
            **own,
            "node.id": number,
            "log.dirs": name,
            "controller.quorum.voters": f"{CONTROLLER_ID}@{LOOPBACK}:{port}",
        }
        self.scratch.write(f"{name}.properties", _properties(settings))

    def _command(self, *arguments: str) -> list[str]:
        path = ":".join(sorted(f"jars/{jar.name}" for jar in self._jars.glob("*.jar")))
        return [str(self._java), *JAVA_OPTIONS, "-cp", path, *arguments]

    def launch(self, node: NodeId) -> None:
        """Start a JVM."""
        command = self._command(
            "-XX:SharedArchiveFile=classes/broker.jsa", "kafka.Kafka", f"{node}.properties"
        )
        self.processes[node] = self.scratch.spawn(node, command)

    def is_ready(self, node: NodeId) -> bool:
        """Return whether a broker answers. Without the controller it never will, so don't wait for that."""
        if node != CONTROLLER and self._has_controller(node):
            self._brokers[node].metadata()
        return True

    # --- questions ----------------------------------------------------------------------------------

    def attempt(self, node: NodeId, operation: RealOperation) -> str | None:
        """Produce a record, or consume the partition and return the key's newest value."""
        broker = self._brokers[node]
        if operation.kind == "read":
            _, records = broker.fetch(protocol.CONSUMER, leader_only=operation.is_routed)
            return _newest(records).get(operation.key)
        acks = self.policies.get(operation.replication or "", self.parameters.get("acks", "all"))
        record = KafkaRecord(operation.key, operation.value, operation.number)
        broker.check_leadership()
        try:
            broker.produce(
                record, -1 if acks == "all" else int(acks), self.operation_timeout_us // MILLISECOND
            )
        except NotHere as problem:  # It was deposed while it waited, so the record may be in its log.
            raise Unanswered(str(problem)) from None
        return None

    def leads(self, node: NodeId) -> bool:
        """Return whether a broker acts as the partition's leader."""
        try:
            self._brokers[node].check_leadership()
        except NotHere:
            return False
        return True

    def term(self, node: NodeId) -> int:
        """Return the leader epoch that a broker knows."""
        return self._metadata(node).epoch

    def store(self, node: NodeId) -> dict[str, str]:
        """Return the newest values below a broker's own high watermark."""
        return _newest(self._brokers[node].fetch(protocol.CONSUMER)[1])

    def written(self, node: NodeId) -> set[int]:
        """Return the writes in a broker's log, including those above its high watermark."""
        return {record.operation for record in self._brokers[node].fetch(protocol.LOG_READER)[1]}

    def high_watermark(self) -> int | None:
        """Return the leader's high watermark, or None if no leader can be asked."""
        leader = self.leader()
        return self._brokers[leader].fetch(protocol.CONSUMER)[0] if leader in self.running() else None

    def in_sync(self) -> list[NodeId]:
        """Return the controller's ISR, as a broker that hears from it reports it."""
        return [self.nodes[number] for number in self._metadata(self._informed()[0]).in_sync]

    def view(self, node: NodeId) -> BrokerView:
        """Return what a running broker believes."""
        found = self._metadata(node)
        return BrokerView(
            self.nodes[found.leader] if found.leader >= 0 else None,
            tuple(self.nodes[number] for number in sorted(found.in_sync)),
            self._brokers[node].fetch(protocol.CONSUMER)[0],
            node == next(filter(self._has_controller, self.running()), None),
        )

    def _metadata(self, node: NodeId) -> PartitionMetadata:
        if (found := self._brokers[node].metadata()) is None:
            raise NotHere(f"{node} hasn't heard of the topic yet.")
        return found

    def _has_controller(self, node: NodeId) -> bool:
        return self.are_linked(node, CONTROLLER)

    def _informed(self) -> list[NodeId]:
        nodes = [node for node in self.running() if self._has_controller(node)]
        return nodes or refuse("No running broker can reach the controller.")

    # --- commands -----------------------------------------------------------------------------------

    def promote(self, node: NodeId) -> None:
        """Make a broker the preferred replica, and hold an election: an unclean one if nobody leads."""
        informed = self._informed()
        if node not in informed:
            refuse(f"{node} can't reach the controller, so it can't be elected.")
        broker, number, before = self._brokers[node], self.nodes.index(node), self._metadata(node)
        order = [number, *(each for each in self._order if each != number)]
        broker.reorder(order)
        try:
            broker.elect(is_unclean=before.leader < 0)
        except Rejected as problem:
            broker.reorder(self._order)
            refuse(f"Kafka says: {problem}")
        self._order = order
        wait_for(
            lambda: all(self.term(each) > before.epoch for each in informed) and self.leads(node),
            "the election",
        )

    def erase(self, node: NodeId) -> None:
        """Give a broker an empty, formatted disk."""
        super().erase(node)
        self._format(node)

    def has_rejoined(self, node: NodeId) -> bool:
        """Return whether a broker is back in the ISR."""
        return super().has_rejoined(node) and node in self.in_sync()

    def switchover(self, node: NodeId) -> None:
        """Hold a preferred leader election."""
        self.promote(node)

    def configure(self, nodes: list[NodeId], name: str, text: str) -> None:
        """Change a setting of the producer, the topic or the brokers."""
        if len(nodes) < len(self.nodes):
            refuse(f"{name} applies to the whole cluster: set it without naming a broker.")
        if name in FEATURES:
            refuse(f"{name} is chosen when the storage is formatted. Start a new cluster to change it.")
        if name == "request.timeout.ms":
            self.operation_timeout_us = int(text) * MILLISECOND
        elif name not in PRODUCER_PARAMETERS:
            brokers = [self._brokers[node] for node in self._informed()]
            resource = protocol.TOPIC_RESOURCE if name in TOPIC_PARAMETERS else protocol.BROKER_RESOURCE
            try:
                brokers[0].configure(resource, name, text)
            except Rejected as problem:
                refuse(f"Kafka says: {problem}")
            if name in TOPIC_PARAMETERS:
                wait_for(lambda: all(each.topic_setting(name) == text for each in brokers), "the new setting")
        self.parameters[name] = text


def _newest(records: Iterable[KafkaRecord]) -> dict[str, str]:
    values = {record.key: record.value for record in records}
    return {key: value for key, value in values.items() if value is not None}


def _listeners(ports: Mapping[str, int]) -> str:
    return ",".join(f"{name}://{LOOPBACK}:{port}" for name, port in ports.items())


def _properties(settings: Mapping[str, object]) -> str:
    return "".join(f"{name}={value}\n" for name, value in settings.items())
