#include "deploy/describe_deployment.h"
#include "support/registry.h"

using namespace halab;
using test::describeServers;

/// Tests reading `docker run` commands from shell scripts, as far as static analysis can follow the shell.
class DockerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsContainersFromScript_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("propertyNames");
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char* name, const char* script, const char* asked, const QStringList& expected) {
            QTest::newRow(name) << script << asked << expected;
        };
        row("a line", "docker run -d --name p prom/prometheus:v3.5.0 --log.level=warn", "flags", {"p: log.level=warn"});
        row("several lines", "docker run -dit \\\n  --name=p \\\n  prom/prometheus \\\n  --log.level warn", "flags",
            {"p: log.level=warn"});
        row("as root, with Podman", "sudo podman container run --rm --name p prom/prometheus:v3.5.0", "version",
            {"p: 3.5.0"});
        row("a loop", "for n in 1 2; do docker run --name \"p-$n\" -p $((9089 + n)):9090 prom/prometheus; done",
            "ports", {"p-1: :9090:9090t", "p-2: :9091:9090t"});
        row("seq and braces",
            "for n in $(seq 2); do for m in {a,b}; do docker run --name p$n$m prom/prometheus; done; done", "kind",
            {"p1a: P", "p1b: P", "p2a: P", "p2b: P"});
        row("long loops that only retry",
            "ready() { for _ in $(seq 900); do a; b; c; d; e; f; g; sleep 1; done; }\n"
            "for n in 1 2 3 4; do docker run --name p$n prom/prometheus; ready; done",
            "kind", {"p1: P", "p2: P", "p3: P", "p4: P"});
        row("a function",
            "start() {\n  local name=$1; shift_me=1\n  docker run --name \"$name\" prom/prometheus --a=\"$2\"\n}\n"
            "start p 'x y'\nstart q",
            "flags", {"p: a=x y", "q: a="});
        row("an array",
            "ARGS=(--a=1 # why\n  --b=2)\nARGS+=(--c=\"3 4\")\ndocker run --name p prom/prometheus \"${ARGS[@]}\"",
            "flags", {"p: a=1 b=2 c=3 4"});
        row("variables",
            "V=v3.5.0\nOPTIONS=\"--a=1 --b=2\"\ndocker run --name p prom/prometheus:${V:-v1.0.0} $OPTIONS --c=${D:-4}",
            "version flags", {"p: 3.5.0 | a=1 b=2 c=4"});
        row("a variable of the user", "docker run --name p prom/prometheus --a=$HOST $MORE", "flags", {"p: a=? …"});
        row("more options of the user", "docker run $OPTIONS --name p prom/prometheus --a=1", "flags env",
            {"p: a=1 | …"});
        row("what commands say", "docker run --name p -e H=$(hostname) prom/prometheus --a=`date`", "env flags",
            {"p: H=? | a=?"});
        row("a default", "if [ -z \"$V\" ]; then\n  V=1\nfi\ndocker run --name p prom/prometheus --a=$V", "flags",
            {"p: a=1"});
        row("one of two values", "V=1\nif test -f x; then V=2; fi\ndocker run --name p prom/prometheus --a=$V", "flags",
            {"p: a=?"});
        row("either way",
            "if a; then docker run --name p prom/prometheus --a; else docker run --name p prom/prometheus; fi", "kind",
            {"p: P"});
        row("a loop that nobody can count",
            "i=1\nwhile [ $i -lt 3 ]; do docker run --name p$i prom/prometheus; i=$((i+1)); done", "kind",
            {"p${i}: P"});
        row("case", "case $1 in\n  start) docker run --name p prom/prometheus;;\n  stop|end) docker rm p;;\nesac",
            "kind", {"p: P"});
        row("comments, here-documents, redirections",
            "# docker run --name no prom/prometheus\ncat <<EOF >x\ndocker run --name no prom/prometheus\nEOF\n"
            "docker run --name p prom/prometheus 2>&1 >log --a=1 | tee x && echo docker run --name no prom/prometheus",
            "flags", {"p: a=1"});
        row("files",
            "cd \"$(dirname \"$0\")\"\ndocker run --name p -v \"$PWD/conf:/etc/prometheus:ro\" -v data:/prometheus "
            "prom/prometheus",
            "files data", {"p: /etc/prometheus/prometheus.yml | /prometheus yes"});
        row("the script's folder",
            "HERE=$(cd \"$(dirname \"${BASH_SOURCE[0]}\")\" && pwd)\ndocker run --name p --mount "
            "type=bind,source=$HERE/conf/prometheus.yml,target=/etc/prometheus/prometheus.yml prom/prometheus",
            "files", {"p: /etc/prometheus/prometheus.yml!"});
        row("files elsewhere", "docker run --name p -v /srv/eye:/etc/prometheus prom/prometheus", "files",
            {"p: /etc/prometheus?"});
        row("files that are copied there", "docker run --name p -v ~/conf:/etc/prometheus prom/prometheus", "files",
            {"p: /etc/prometheus/prometheus.yml"});
        row("variables from a file", ". ./versions.env\ndocker run --env-file versions.env --name p prom/prometheus:$V",
            "version env", {"p: 3.4.5 | V=v3.4.5"});
        row("a network",
            "docker network create monitoring\ndocker run --name p --network monitoring --network-alias m "
            "prom/prometheus",
            "names address", {"p: p m | yes"});
        row("more about a network",
            "docker network create n\ndocker run --name p --network name=n,alias=m prom/prometheus\n"
            "podman run --name q --network n:alias=o,ip=10.88.0.2 prom/prometheus",
            "names", {"p: p m", "q: q o"});
        row("a network without a way out",
            "docker network create --internal n\ndocker run --name p --net=n prom/prometheus", "address", {"p: no"});
        row("a public subnet",
            "docker network create n --subnet 203.0.113.0/24\ndocker run --name p --net=n prom/prometheus", "address",
            {"p: no"});
        row("without a network nobody has a name", "docker run --name p prom/prometheus", "names address",
            {"p:  | yes"});
        row("the machine's network", "docker run --name p --network host prom/prometheus", "address", {"p: yes"});
        row("open quotes", "docker run --name p prom/prometheus --a=\"$(x \"$(y", "kind", {"p: P"});
        row("a variable that grows",
            "A=xy\nfor i in {1..100}; do A=$A$A; done\ndocker run --name p prom/prometheus --a=$A", "flags",
            {"p: a=?"});
        row("a loop without an end",
            "for a in {1..900}; do for b in {1..900}; do for c in {1..900}; do :; done; done; done\n"
            "docker run --name p prom/prometheus",
            "kind", {});
        row("other commands", "docker compose run x\ndocker ps\nrun docker", "kind", {});
    }
    void readsContainersFromScript()
    {
        QFETCH(QString, script);
        QFETCH(QString, propertyNames);
        QFETCH(QStringList, expected);
        const auto input = deploy::readDeployment({{"x/start.sh", "#!/bin/bash\n" + script.toStdString() + "\n"},
            {"x/conf/prometheus.yml", "global: {}\n"}, {"x/versions.env", "V=v3.4.5\n"}});
        std::vector<std::string> properties;
        for (const auto& propertyName : propertyNames.split(' '))
            properties.push_back(propertyName.toStdString());
        QStringList found;
        for (const auto& line : describeServers(input.deployment, properties))
            found << QString::fromStdString(line);
        QCOMPARE(found, expected);
    }

    void flagsKeepSourceLocations()
    {
        const std::map<std::string, std::string> script{
            {"start.sh", "docker run --name p prom/prometheus \\\n  --log.level=warn --web.external-url='x'\n"}};
        const auto input = deploy::readDeployment(script);
        const auto& server = input.deployment.servers.at(0);
        QCOMPARE(server.flag("log.level")->location, (SourceLocation{.file = "start.sh", .line = 2, .column = 3}));
        QCOMPARE(server.flag("web.external-url")->location.column, 20);
    }
};

HALAB_TEST(DockerTest, "docker")
#include "docker_test.moc"
