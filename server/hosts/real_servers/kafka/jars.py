"""Kafka's jars: those of your own installation, or a copy that Maven downloads once."""

from __future__ import annotations

import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from server.hosts.real_servers.problems import NotInstalled
from server.hosts.real_servers.programs import cache_folder, find_program, program_version

VERSION = "4.1.1"
JAVA_VERSION_MIN = 17
JAVA_ADVICE = "Install Java 17 or later with apt install default-jre-headless or brew install openjdk."
MAVEN_ADVICE = "It downloads Kafka. Run apt install maven or brew install maven, or set KAFKA_HOME."
PROJECT = f"""<project><modelVersion>4.0.0</modelVersion>
<groupId>local</groupId><artifactId>jars</artifactId><version>1</version>
<dependencies>
<dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId>
<version>{VERSION}</version></dependency>
<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId>
<version>1.7.36</version></dependency>
</dependencies></project>"""


def find_java() -> Path:
    """Return a Java that can run Kafka. Raises `NotInstalled`."""
    java = find_program("java", JAVA_ADVICE)
    if int(program_version(java).split(".")[0]) < JAVA_VERSION_MIN:
        raise NotInstalled(f"{java} is too old for Kafka. {JAVA_ADVICE}")
    return java


def find_jars() -> tuple[Path, str]:
    """Return the jars' folder, which may still need a `download`, and the version. Raises `NotInstalled`."""
    if home := os.environ.get("KAFKA_HOME"):
        for jar in Path(home).glob("libs/kafka-clients-4.*.jar"):
            return jar.parent, jar.stem.removeprefix("kafka-clients-")
        raise NotInstalled(f"There's no Kafka 4 in {home}. Change KAFKA_HOME, or unset it to download Kafka.")
    folder = cache_folder() / f"kafka-{VERSION}"
    if not folder.exists():
        find_program("mvn", MAVEN_ADVICE)
    return folder, VERSION


def download(folder: Path, unfinished: Path) -> None:
    """Let Maven fetch the jars in `unfinished`, and then move them to `folder`. Raises `NotInstalled`."""
    print(f"Downloading Kafka {VERSION} (43 MB) to {folder}.", file=sys.stderr)
    unfinished.mkdir(parents=True, exist_ok=True)
    (unfinished / "pom.xml").write_text(PROJECT, "utf-8")
    maven = ["mvn", "--quiet", "--batch-mode", "dependency:copy-dependencies", "-DoutputDirectory=jars"]
    done = subprocess.run(maven, cwd=unfinished, capture_output=True, text=True, start_new_session=True)
    if done.returncode:
        says = (done.stdout or done.stderr).partition("\n")[0]
        raise NotInstalled(f"Maven couldn't download Kafka: {says}")
    with suppress(OSError):  # Another driver was faster.
        (unfinished / "jars").rename(folder)
