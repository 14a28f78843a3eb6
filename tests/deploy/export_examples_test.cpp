// Tests that exporting the lose-one-prometheus lab gives exactly the files in examples/, apart from comments and a few
// additions.

#include "deploy/export_support.h"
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

    /// Removes the parts of an exported file that the reference files in examples/ do not have:
    /// - the security context, which makes volumes writable
    /// - the image tags in Helm chart values
    /// - the alert for a missing pod
    static std::string withoutExportOnlyParts(std::string text)
    {
        constexpr std::string_view writable =
            "  securityContext:\n    runAsNonRoot: true\n    runAsUser: 65534\n    runAsGroup: 65534\n"
            "    fsGroup: 65534\n    seccompProfile: {type: RuntimeDefault}\n";
        if (const auto at = text.find(writable); at != std::string::npos)
            text.erase(at, writable.size());
        for (auto at = text.find("    image: {tag: "); at != std::string::npos; at = text.find("    image: {tag: "))
            text.erase(at, text.find('\n', at) + 1 - at);
        if (const auto at = text.find("\n\n    - name: servers\n"); at != std::string::npos)
            text.erase(at + 1);
        return text;
    }

private Q_SLOTS:
    void exportMatchesExample_data()
    {
        QTest::addColumn<std::string>("target");
        for (const auto& target : deploy::exportTargets())
            QTest::newRow(target.name.data()) << std::string(target.name);
    }
    void exportMatchesExample()
    {
        QFETCH(std::string, target);
        const auto exported = exportLab("lose-one-prometheus", target.c_str());
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        auto texts = textsOf(*exported);
        QVERIFY(texts.erase("README.md") == 1);
        for (const auto& [name, expected] : examples::filesForTarget(target)) {
            QVERIFY2(texts.contains(name), (name + " is not written").c_str());
            const auto mismatch =
                firstDifference(withoutComments(expected), withoutExportOnlyParts(withoutComments(texts[name])));
            QVERIFY2(mismatch.isEmpty(), (QByteArray::fromStdString(name) + " " + mismatch).constData());
            texts.erase(name);
        }
        for (const auto& [name, text] : texts)
            QFAIL((name + " is in no example").c_str());
    }
};

HALAB_TEST(ExportExamplesTest, "export_examples")
#include "export_examples_test.moc"
