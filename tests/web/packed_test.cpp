// Tests that the page's loader either starts the app or explains the failure, however a web server compresses, rewrites
// or loses its files. Needs no web build.

#include "scripts/shell.h"
#include "support/registry.h"

using namespace halab::test;

class WebPackedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theProgramStartsOrSaysWhyNot_data()
    {
        QTest::addColumn<QString>("said");
        for (const char* server : {"plain", "named as gzip", "compressed once more", "compressed once more, and silent",
                 "unpacked by a proxy", "all is HTML", "index.html", "no final slash", "no final slash, catch-all",
                 "a page without .html"})
            QTest::newRow(server) << "starts\n";
        for (const char* server : {"missing", "missing, catch-all", "updated, and loaded again already"})
            QTest::newRow(server) << "The server does not have the file halab.";
        QTest::newRow("updated") << "reloads";
        QTest::newRow("updated, catch-all") << "reloads";
        QTest::newRow("forbidden") << "with error 403";
        QTest::newRow("half copied") << "is damaged";
        QTest::newRow("another file") << "halab.wasm.gz is damaged";
        QTest::newRow("no connection") << "Check the connection";
        QTest::newRow("connection cut") << "Check the connection";
        QTest::newRow("sandbox") << "allow-same-origin";
        QTest::newRow("no server") << "needs a web server";
    }
    void theProgramStartsOrSaysWhyNot()
    {
        QFETCH(const QString, said);
        if (installed("node").isEmpty())
            QSKIP("node.js is not installed");
        const auto ran =
            inBash("node --no-warnings \"$SOURCES/tests/web/packed_files.js\" \"$SOURCES/web/page/start.js\" '" +
                QString(QTest::currentDataTag()) + "'");
        QVERIFY2(ran.out.contains(said.toUtf8()), ran.out.constData());
    }
};

HALAB_TEST(WebPackedTest, "packed")

#include "packed_test.moc"
