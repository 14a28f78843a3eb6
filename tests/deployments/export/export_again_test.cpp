// Tests that reading an export as a deployment and exporting it again gives identical files.

#include "base/text.h"
#include "export/export_support.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportAgainTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reexportIsIdentical_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("lab");
        for (const char* target :
            {"docker", "compose", "compose-two-machines", "debian", "kubernetes", "operator", "helm"})
            for (const char* lab : {"lose-one-prometheus", "watchdog", "one-label-too-many"})
                QTest::addRow("%s %s", target, lab) << target << lab;
    }
    void reexportIsIdentical()
    {
        QFETCH(QString, target);
        QFETCH(QString, lab);
        const auto first = exportLab(lab.toStdString(), qPrintable(target));
        QVERIFY(first);
        const auto texts = textsOf(*first);
        auto input = deploy::readDeployment(texts);
        QVERIFY2(input.errors.empty(), input.errors.empty() ? "" : input.errors.front().toString().c_str());
        const auto second =
            exports::exportDeployment(input.deployment, *exports::findExportTarget(target.toStdString()), {});
        QVERIFY2(second, second ? "" : second.error().toString().c_str());
        const auto secondTexts = textsOf(*second);
        QCOMPARE(joined(second->changeNotes), std::string());
        for (const auto& [name, text] : texts) {
            if (name.ends_with(".md")) // They describe the differences from the input.
                continue;
            QVERIFY2(secondTexts.contains(name), name.c_str());
            const auto mismatch = firstDifference(text, secondTexts.at(name));
            QVERIFY2(mismatch.isEmpty(), (QByteArray::fromStdString(name) + " " + mismatch).constData());
        }
        QCOMPARE(secondTexts.size(), texts.size());
    }
};

HALAB_TEST(ExportAgainTest, "export_again")
#include "export_again_test.moc"
