// Tests that reading an export as a deployment and exporting it again gives identical files.

#include "deploy/export_support.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportAgainTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void sameBytes_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("lab");
        for (const char* target :
            {"docker", "compose", "compose-two-machines", "debian", "kubernetes", "operator", "helm"})
            for (const char* lab : {"lose-one-prometheus", "watchdog", "one-label-too-many"})
                QTest::addRow("%s %s", target, lab) << target << lab;
    }
    void sameBytes()
    {
        QFETCH(QString, target);
        QFETCH(QString, lab);
        const auto first = exportLab(lab.toStdString(), qPrintable(target));
        QVERIFY(first);
        const auto texts = textsOf(*first);
        auto reading = deploy::readDeployment(texts);
        QVERIFY2(reading.errors.empty(), reading.errors.empty() ? "" : reading.errors.front().toString().c_str());
        const auto second =
            deploy::exportDeployment(reading.deployment, *deploy::targetNamed(target.toStdString()), {});
        QVERIFY2(second, second ? "" : second.error().toString().c_str());
        const auto again = textsOf(*second);
        for (const auto& [name, text] : texts) {
            // The first README lists what was omitted from the lab, which the second export cannot know.
            if (name == "README.md" && lab != QLatin1String("lose-one-prometheus"))
                continue;
            QVERIFY2(again.contains(name), name.c_str());
            const auto wrong = difference(text, again.at(name));
            QVERIFY2(wrong.isEmpty(), (QByteArray::fromStdString(name) + " " + wrong).constData());
        }
        QCOMPARE(again.size(), texts.size());
    }
};

HALAB_TEST(ExportAgainTest, "export_again")
#include "export_again_test.moc"
