// Tests environment variable expansion in external labels, which follows Go's os.Expand with "$$" for a literal "$".

#include "host/world.h"
#include "prometheus/config/external_labels.h"
#include "support/registry.h"

using halab::Event;
using halab::model::Labels;

class ExternalLabelsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void expandsEnvironmentVariables_data()
    {
        QTest::addColumn<std::string>("text");
        QTest::addColumn<std::string>("value");
        QTest::addColumn<std::string>("missing"); // the variables logged as empty
        const auto row = [](const char* text, const char* value, const char* missing = "") {
            QTest::newRow(text) << std::string(text) << std::string(value) << std::string(missing);
        };
        row("$REPLICA", "a");
        row("${REPLICA}", "a");
        row("prom-$REPLICA.example", "prom-a.example");
        row("${REPLICA}$REPLICA", "aa");
        row("$REPLICAS", "", "REPLICAS ");
        row("x$EMPTY", "x", "EMPTY ");
        row("$$REPLICA", "$REPLICA");
        row("$$$REPLICA", "$a");
        row("${$}", "$");
        row("5$", "5$");
        row("$ 5", "$ 5");
        row("$.", "$.");
        row("$1st", "st", "1 ");
        row("${}x", "x");
        row("${REPLICA", "REPLICA");
        row("plain", "plain");
    }

    static void expandsEnvironmentVariables()
    {
        QFETCH(std::string, text);
        QFETCH(std::string, value);
        QFETCH(std::string, missing);
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "prometheus-1", .publishedPorts = {}, .mountedFiles = {}});
        std::string loggedNames;
        world->trace().subscribe([&](const Event& event) {
            if (event.fieldText("msg") == "Empty environment variable")
                loggedNames += event.fieldText("name") + " ";
        });
        const auto labels = halab::prometheus::expandExternalLabels(
            Labels{{"replica", text}}, {{"REPLICA", "a"}, {"EMPTY", ""}}, host.trace());
        QCOMPARE(std::string(labels.get("replica")), value);
        QCOMPARE(loggedNames, missing);
    }
};

HALAB_TEST(ExternalLabelsTest, "external_labels")
#include "external_labels_test.moc"
