#include "deploy/sources/programs.h"
#include "support/registry.h"

using namespace halab;

/// Tests deriving a server's kind, version and flags from its image name and command line.
class ProgramsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsKindAndVersionFromImage_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("version");
        const auto row = [](const char* image, deploy::ServerKind kind, const char* version) {
            QTest::newRow(image) << int(kind) << version;
        };
        using enum deploy::ServerKind;
        row("prom/prometheus:v3.13.2", Prometheus, "3.13.2");
        row("quay.io/prometheus/alertmanager:v0.28.1-distroless", Alertmanager, "0.28.1");
        row("localhost:5000/prometheus", Prometheus, "");
        row("prom/prometheus:v2.53@sha256:abc", Prometheus, "2.53.0");
        row("prom/prometheus:latest", Prometheus, "");
        row("prom/prometheus:v3", Prometheus, "");
        row("rancher/mirrored-prometheus-alertmanager:v0.27.0", Alertmanager, "0.27.0");
        row("ubuntu/prometheus:2.50-22.04_stable", Prometheus, "2.50.0");
        row("prom/pushgateway:v1.11.0", Other, "1.11.0");
        row("prom/node-exporter:v1.9.0", Other, "1.9.0");
        row("quay.io/prometheus-operator/prometheus-operator:v0.93.0", Other, "0.93.0");
    }
    void readsKindAndVersionFromImage()
    {
        QFETCH(int, kind);
        QFETCH(QString, version);
        const std::string image = QTest::currentDataTag();
        QCOMPARE(int(deploy::detectServerKind(image, {})), kind);
        const auto parsed = deploy::versionOfImage(image);
        const QString text =
            parsed ? QString("%1.%2.%3").arg(parsed->major).arg(parsed->minor).arg(parsed->patch) : QString();
        QCOMPARE(text, version);
    }

    void doesNotMistakeFlagValueForProgram()
    {
        const auto kind = [](const std::vector<std::string>& arguments) {
            std::vector<deploy::SourceValue> texts;
            for (const auto& argument : arguments)
                texts.push_back({.value = argument, .location = {}, .known = true});
            return deploy::detectServerKind("example/side", texts);
        };
        QVERIFY(kind({"watch", "--data", "/prometheus"}) == deploy::ServerKind::Other);
        QVERIFY(kind({"--web.enable-lifecycle", "/bin/prometheus"}) == deploy::ServerKind::Prometheus);
    }

    void parsesFlags_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QString>("flags");
        const auto row = [](const char* name, const QStringList& arguments, const char* flags) {
            QTest::newRow(name) << arguments << flags;
        };
        row("equals", {"--cluster.peer=a:9094", "--cluster.peer=b:9094"}, "cluster.peer=a:9094 cluster.peer=b:9094");
        row("two words", {"--cluster.peer", "a:9094"}, "cluster.peer=a:9094");
        row("a switch before a word", {"--web.enable-lifecycle", "x"}, "web.enable-lifecycle=");
        row("empty", {"--cluster.listen-address="}, "cluster.listen-address=");
        row("two flags", {"--log.level", "--cluster.peer=a"}, "log.level= cluster.peer=a");
        row("one dash", {"-config.file=a.yml"}, "config.file=a.yml");
        row("the program itself", {"/bin/prometheus", "--config.file=a=b"}, "config.file=a=b");
        row("a template", {"--cluster.peer={{ peer }}:9094", "--cluster.peer={{ other }}"},
            "cluster.peer=? cluster.peer=?");
        row("not known", {"$ARGS", "--$ARGS", "--cluster.peer=$PEER:9094"}, "cluster.peer=?");
    }
    void parsesFlags()
    {
        QFETCH(QStringList, arguments);
        QFETCH(QString, flags);
        std::vector<deploy::SourceValue> texts;
        for (const auto& argument : arguments)
            texts.push_back({.value = argument.toStdString(), .location = {}, .known = !argument.contains('$')});
        QStringList parsed;
        for (const auto& flag : deploy::readFlags(texts))
            parsed << QString::fromStdString(flag.name + "=" + (flag.value.known ? flag.value.value : "?"));
        QCOMPARE(parsed.join(' '), flags);
        QCOMPARE(deploy::areAllFlagsKnown(texts), !arguments.contains("$ARGS"));
    }
};

HALAB_TEST(ProgramsTest, "programs")
#include "programs_test.moc"
