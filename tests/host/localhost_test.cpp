// Tests what "localhost" refers to: in a container the caller itself, and on a shared machine the node that has that
// port.

#include "host/kernel/aliases.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;

class LocalhostTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void isItself_data()
    {
        QTest::addColumn<QString>("asking");
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("expected");
        const auto row = [](const char* about, const char* asking, const char* host, bool expected) {
            QTest::newRow(about) << asking << host << expected;
        };
        row("the one at that port", "first", "localhost", true);
        row("its neighbour, which has another port there", "second", "localhost", false);
        row("by its address", "second", "127.0.0.1", false);
        row("a container, which nobody calls so", "container", "localhost", true);
        row("a name", "first", "first", false);
    }

    void isItself()
    {
        QFETCH(const QString, asking);
        QFETCH(const QString, host);
        kernel::Aliases aliases;
        aliases.add(
            {.name = "first", .aliases = {{.name = "localhost", .port = 9090, .inside = 9090}}, .machine = "m"});
        aliases.add(
            {.name = "second", .aliases = {{.name = "localhost", .port = 9091, .inside = 9090}}, .machine = "m"});
        aliases.add({.name = "container"});
        const Endpoint place{.host = host.toStdString(), .port = 9090};
        QTEST(aliases.isItself(asking.toStdString(), "m", place), "expected");
    }
};

HALAB_TEST(LocalhostTest, "localhost")

#include "localhost_test.moc"
