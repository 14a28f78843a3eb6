// Tests the output formats for lint findings. Each format must escape text from the user's files.

#include "base/json.h"
#include "lint/formats.h"
#include "support/registry.h"

#include <QXmlStreamReader>
#include <QtTest>

using namespace halab;

class FormatsTest : public QObject {
    Q_OBJECT

    static std::vector<lint::CheckFinding> sampleFindings()
    {
        return {{.rule = "single",
                    .severity = lint::Severity::Warning,
                    .location = {.file = "a,b: c.yaml", .line = 3, .column = 5},
                    .message = "\x1b[31mred\n::error::gone <b> 100%",
                    .fix = "Mend it.",
                    .repair =
                        edit::TextEdit{
                            .location = {.file = "a,b: c.yaml", .line = 3, .column = 7}, .before = "x", .after = "yy"}},
            {.rule = "same-node",
                .severity = lint::Severity::Error,
                .location = {.file = "d.yaml"},
                .message = "m",
                .fix = "f",
                .repair = {}}};
    }

private Q_SLOTS:
    void textFormatIsCompilerStyle()
    {
        QCOMPARE(lint::formatAsText(sampleFindings(), {}),
            std::string("a,b: c.yaml:3:5: warning: \\x1b[31mred\\n::error::gone <b> 100% [single]\n    Mend it.\n"
                        "    Exercise 0 teaches this: halab run 0\n"
                        "d.yaml: error: m [same-node]\n    f\n"
                        "    Exercise 26 teaches this: halab run 26\n"));
    }

    void everyFormatReportsGaps()
    {
        const deploy::Gap gap{.reason = deploy::Gap::Reason::Skipped,
            .aspect = deploy::ServerAspect::Flags,
            .location = {.file = "start.sh", .line = 4},
            .text = "The loop <a> was not followed.\n::error::\x1b"};
        const lint::CheckCoverage coverage{
            .groups = {{.kind = deploy::ServerKind::Alertmanager, .servers = {"horn-1", "horn-2"}}},
            .gaps = {{.listed = {.gap = gap, .servers = {"horn-1"}}, .rules = {"cluster-not-connected"}}}};
        for (const auto& format : lint::outputFormats) {
            const auto text = QByteArray::fromStdString(format.print({}, coverage));
            for (const char* part : {"horn-2", "start.sh", "was not followed", "cluster-not-connected"})
                QVERIFY2(text.contains(part), text.constData());
            QVERIFY2(
                !text.contains('\x1b') && (format.name == "junit" || !text.contains("\n::error")), text.constData());
        }
        QVERIFY(json::parse(lint::formatAsSarif({}, coverage)).has_value());
        QVERIFY(lint::formatAsJson({}, coverage).contains("\"complete\":false"));
        QVERIFY(lint::formatAsJson({}, {}).contains("\"complete\":true"));
        QXmlStreamReader xml(QByteArray::fromStdString(lint::formatAsJunit({}, coverage)));
        while (!xml.atEnd())
            xml.readNext();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
    }

    void githubFormatHasOneCommandPerFinding()
    {
        const auto text = lint::formatAsGithub(sampleFindings(), {});
        QCOMPARE(std::ranges::count(text, '\n'), 2);
        QVERIFY2(
            text.starts_with(
                "::warning file=a%2Cb%3A c.yaml,line=3,col=5,title=single::\\x1b[31mred%0A::error::gone <b> 100%25%0A"),
            text.c_str());
    }

    void jsonIncludesRepair()
    {
        const auto document = json::parse(lint::formatAsJson(sampleFindings(), {}));
        QVERIFY(document.has_value());
        const auto& first = (*document)["findings"].at(0);
        QCOMPARE(first["message"].text(), sampleFindings().front().message);
        QCOMPARE(first["repair"]["after"].text(), std::string("yy"));
        QVERIFY((*document)["findings"].at(1)["repair"].isNull());
    }

    void sarifDoublesBracesOnlyInMessages()
    {
        auto finding = sampleFindings().front();
        finding.message = "up{0}";
        finding.fix = "Use {}.";
        finding.repair.emplace().after = "{a: b}";
        const auto sarif = QString::fromStdString(lint::formatAsSarif({finding}, {}));
        for (const char* text : {R"("up{{0}} Use {{}}.")", R"("Use {{}}.")", R"("{a: b}")"})
            QVERIFY2(sarif.contains(text), text);
    }

    void sarifIncludesRuleLocationAndFix()
    {
        const auto document = json::parse(lint::formatAsSarif(sampleFindings(), {}));
        QVERIFY(document.has_value());
        const auto& run = (*document)["runs"].at(0);
        const auto& result = run["results"].at(0);
        QCOMPARE(result["level"].text(), std::string("warning"));
        QCOMPARE(
            run["tool"]["driver"]["rules"].at(static_cast<std::size_t>(result["ruleIndex"].numberOr(-1)))["id"].text(),
            std::string("single"));
        const auto& location = result["locations"].at(0)["physicalLocation"];
        QCOMPARE(location["region"]["startLine"].numberOr(0), 3.0);
        QVERIFY(!location["artifactLocation"]["uri"].text().contains(' '));
        const auto& change = result["fixes"].at(0)["artifactChanges"].at(0)["replacements"].at(0);
        QCOMPARE(change["deletedRegion"]["endColumn"].numberOr(0), 8.0);
    }

    void junitFailsOnlyForErrors()
    {
        QXmlStreamReader xml(QByteArray::fromStdString(lint::formatAsJunit(sampleFindings(), {})));
        int failures = 0;
        int skipped = 0;
        while (!xml.atEnd()) {
            xml.readNext();
            failures += xml.isStartElement() && xml.name() == QLatin1String("failure") ? 1 : 0;
            skipped += xml.isStartElement() && xml.name() == QLatin1String("skipped") ? 1 : 0;
        }
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QCOMPARE(failures, 1);
        QCOMPARE(skipped, 1);
    }
};

HALAB_TEST(FormatsTest, "formats")

#include "formats_test.moc"
