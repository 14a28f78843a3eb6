// Tests which node "localhost" refers to. In a container, it is the caller itself. On a shared machine, it is the node
// that owns the requested port.

#include "host/kernel/aliases.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;

class LocalhostTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void detectsWhetherEndpointIsCaller_data()
    {
        QTest::addColumn<QString>("caller");
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("expected");
        const auto addRow = [](const char* name, const char* caller, const char* host, bool expected) {
            QTest::newRow(name) << caller << host << expected;
        };
        addRow("the one at that port", "first", "localhost", true);
        addRow("its neighbour, which has another port there", "second", "localhost", false);
        addRow("by its address", "second", "127.0.0.1", false);
        addRow("a container, which nobody calls so", "container", "localhost", true);
        addRow("a name", "first", "first", false);
    }

    void detectsWhetherEndpointIsCaller()
    {
        QFETCH(const QString, caller);
        QFETCH(const QString, host);
        kernel::HostAliasTable aliases;
        aliases.add(
            {.name = "first", .aliases = {{.name = "localhost", .port = 9090, .inside = 9090}}, .machine = "m"});
        aliases.add(
            {.name = "second", .aliases = {{.name = "localhost", .port = 9091, .inside = 9090}}, .machine = "m"});
        aliases.add({.name = "container"});
        const Endpoint endpoint{.host = host.toStdString(), .port = 9090};
        QTEST(aliases.refersToSelf(caller.toStdString(), "m", endpoint), "expected");
    }
};

HALAB_TEST(LocalhostTest, "localhost")

#include "localhost_test.moc"
