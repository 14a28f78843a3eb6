// Tests that exporting the lose-one-prometheus lab gives exactly the expected files, apart from comments. examples/ has
// the export of HA Lab 1.1, and examples/current/ the files that differ today.

#include "base/text.h"
#include "deploy/upstream_releases.h"
#include "export/export_support.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportExamplesTest : public QObject {
    Q_OBJECT

    /// Removes comment lines, which the exporter words differently from the examples.
    static std::string withoutComments(const std::string& text)
    {
        QStringList out;
        for (const auto& line : QString::fromStdString(text).split(u'\n'))
            if (!line.trimmed().startsWith(u'#') || line.startsWith(u"#!"))
                out << line;
        return out.join(u'\n').toStdString();
    }

private Q_SLOTS:
    void exportMatchesExample_data()
    {
        QTest::addColumn<std::string>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << std::string(target.name);
    }
    void exportMatchesExample()
    {
        QFETCH(std::string, target);
        const auto exported = exportLab("lose-one-prometheus", target.c_str());
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        auto texts = textsOf(*exported);
        // Other tests read the documents, and run the scripts and their tests.
        const QRegularExpression testedElsewhere(
            "^([A-Z]+[.]md|(test|reload|apply|compose)[.]sh|tests/.*|.*/amtool[.]yml)$");
        std::erase_if(texts, [&](const auto& file) { return testedElsewhere.match(file.first.c_str()).hasMatch(); });
        auto expectedFiles = examples::filesForTarget("current/" + target);
        if (target == "debian")
            expectedFiles["machine-2/etc/prometheus/prometheus.yml"] =
                expectedFiles.at("machine-1/etc/prometheus/prometheus.yml");
        expectedFiles.merge(examples::filesForTarget(target));
        expectedFiles.erase("namespace.yaml");
        const auto isOwnRules = [](const auto& file) { return file.first.ends_with("/ha.yml"); }; // see ha.test.yml
        QCOMPARE(std::erase_if(texts, isOwnRules), std::erase_if(expectedFiles, isOwnRules));
        expectedFiles[".gitignore"] = "secrets/\n";
        expectedFiles[".gitattributes"] = "* text=auto eol=lf\n";
        for (auto& [name, expected] : expectedFiles) {
            replaceAll(expected, "v3.13.2",
                deploy::formatImageTag(deploy::recommendedRelease(deploy::ServerKind::Prometheus).version));
            replaceAll(expected, "v0.34.0",
                deploy::formatImageTag(deploy::recommendedRelease(deploy::ServerKind::Alertmanager).version));
            replaceAll(expected, "group_by: ['job']", "group_by: ['job', alertname]");
            QVERIFY2(texts.contains(name), (name + " is not written").c_str());
            const auto mismatch = firstDifference(withoutComments(expected), withoutComments(texts[name]));
            QVERIFY2(mismatch.isEmpty(), (QByteArray::fromStdString(name) + " " + mismatch).constData());
            texts.erase(name);
        }
        for (const auto& [name, text] : texts)
            QFAIL((name + " is in no example").c_str());
    }
};

HALAB_TEST(ExportExamplesTest, "export_examples")
#include "export_examples_test.moc"
