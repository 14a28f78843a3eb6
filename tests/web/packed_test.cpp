// The page unpacks its files, whatever the web server has done with them. This needs no built page.

#include "scripts/shell.h"
#include "support/registry.h"

using namespace halab::test;

class WebPackedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theFileComesOut_data()
    {
        QTest::addColumn<QString>("arrives");
        QTest::newRow("sent as it is") << "packed";
        QTest::newRow("named as gzip, so the browser unpacks it") << "unpacked gzip";
        QTest::newRow("compressed once more") << "packed gzip";
        QTest::newRow("unpacked by a proxy") << "unpacked";
    }
    void theFileComesOut()
    {
        QFETCH(const QString, arrives);
        if (installed("node").isEmpty())
            QSKIP("node.js is not installed");
        const auto ran = inBash(
            "node --no-warnings \"$SOURCES/tests/web/packed_files.js\" \"$SOURCES/web/page/start.js\" " + arrives);
        QCOMPARE(ran.out, QByteArray("the file\n"));
    }
};

HALAB_TEST(WebPackedTest, "packed")

#include "packed_test.moc"
