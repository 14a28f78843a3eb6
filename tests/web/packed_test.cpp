// Tests the page's loader against simulated web servers that compress, rewrite or lose its files. In each case the
// loader must start the app, reload the page or explain the failure. Needs no web build.

#include "scripts/shell.h"
#include "support/registry.h"

using namespace halab::test;

class WebPackedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void loaderStartsOrExplainsFailure_data()
    {
        QTest::addColumn<QString>("expectedText");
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
    void loaderStartsOrExplainsFailure()
    {
        QFETCH(const QString, expectedText);
        if (findInstalledProgram("node").isEmpty())
            QSKIP("node.js is not installed");
        const auto result =
            runBash("node --no-warnings \"$SOURCES/tests/web/packed_files.js\" \"$SOURCES/web/page/start.js\" '" +
                QString(QTest::currentDataTag()) + "'");
        QVERIFY2(result.out.contains(expectedText.toUtf8()), result.out.constData());
    }
};

HALAB_TEST(WebPackedTest, "packed")

#include "packed_test.moc"
