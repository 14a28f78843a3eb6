// Tests that every lab gives the same verdicts, points and lab time (to 0.1 s) in WebAssembly as on the desktop.

#include "oracle/processes.h"
#include "support/registry.h"
#include "web/built_page.h"

#include <QDir>

using namespace halab::test;

namespace {

const QString& labsOfTheCourse()
{
    static const QString folder = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/labs/";
    return folder;
}

} // namespace

class WebLabsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installed("node").isEmpty())
            QSKIP("node.js is not installed");
        if (const auto* lack = whatThePageLacks())
            QSKIP(lack);
    }

    void aLabEndsAsOnTheDesktop_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto& lab : QDir(labsOfTheCourse()).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(lab)) << lab;
    }
    void aLabEndsAsOnTheDesktop()
    {
        QFETCH(const QString, lab);
        const QStringList grade{"--runtime=simulated", labsOfTheCourse() + lab};
        const auto here = run(ourProgram(), QStringList{"grade"} + grade, 120'000);
        const auto there = run("node", QStringList{builtForBrowsers("bin/grade.js")} + grade, 120'000);
        QVERIFY2(here.out.startsWith("pass"), here.out.constData());
        QCOMPARE(there.out, here.out);
        QCOMPARE(there.code, here.code);
    }
};

HALAB_TEST(WebLabsTest, "labs")

#include "labs_test.moc"
