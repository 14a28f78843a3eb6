// Tests that every lab gives the same verdicts, points and lab time (to 0.1 s) in WebAssembly as on the desktop.

#include "oracle/processes.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "web/built_page.h"

using namespace halab::test;

namespace {

const QString& courseLabsDir()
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
        if (findInstalledProgram("node").isEmpty())
            QSKIP("node.js is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
    }

    void wasmGradeMatchesDesktop_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto& lab : sweptLabs())
            QTest::newRow(qPrintable(lab)) << lab;
    }
    void wasmGradeMatchesDesktop()
    {
        QFETCH(const QString, lab);
        const QStringList arguments{"--runtime=simulated", courseLabsDir() + lab};
        const auto desktop = run(ourProgram(), QStringList{"grade"} + arguments, 120'000);
        const auto wasm = run("node", QStringList{webBuildPath("bin/grade.js")} + arguments, 120'000);
        QVERIFY2(desktop.out.startsWith("pass"), desktop.out.constData());
        QCOMPARE(wasm.out, desktop.out);
        QCOMPARE(wasm.code, desktop.code);
    }
};

HALAB_TEST(WebLabsTest, "labs")

#include "labs_test.moc"
