// Tests the output formats and exit codes of `halab drill`, using a synthetic report.

#include "check/formats.h"
#include "cli/drill_output.h"
#include "support/registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamReader>

using namespace halab;

class DrillOutputTest : public QObject {
    Q_OBJECT

    using Outcome = lab::drill::Report::Outcome;

    /// Returns output with two findings that share a cause, and one unavoidable finding. `name` is used wherever
    /// user-supplied text can appear.
    static app::DrillOutput sample(const std::string& name)
    {
        using namespace lab::drill;
        const lab::drill::Run run{.failures = {{.kind = Failure::Kind::Kill, .names = {name}}}};
        const auto finding = [&](Promise promise, Excuse excuse) {
            return lab::drill::Finding{.id = std::string(wordOf(promise)) + ":kill:" + name,
                .promise = promise,
                .excuse = excuse,
                .run = run,
                .headline = name + " is lost.",
                .story = {{.at = std::chrono::seconds{190}, .text = name, .isHarm = true}},
                .alerts = {name}};
        };
        Row row{.failures = run.failures, .title = textOf(run.failures), .runs = 1, .runsDone = 1};
        row.cells.front() = {.verdict = Cell::Verdict::Broken, .text = "lost", .finding = 0};
        const deploy::Place place{.file = name + ".yml", .line = 8};
        const deploy::Repair repair{
            .edits = {}, .lines = {{.place = place, .before = {name}, .after = {name}}}, .works = true, .tried = name};
        app::DrillOutput out;
        out.drilled.report = {.outcome = Outcome::Broken,
            .headline = name,
            .rows = {row},
            .findings = {finding(Promise::Notified, Excuse::None), finding(Promise::Truthful, Excuse::None),
                finding(Promise::Once, Excuse::SenderLost)},
            .assumed = {name},
            .notTried = {name}};
        out.drilled.causes = {{.keyword = "rule-on-one-server",
            .why = "Because " + name,
            .helps = name,
            .places = {{.place = place, .line = name}},
            .repair = repair,
            .findings = {0, 1}}};
        return out;
    }

    static QByteArray printed(const app::DrillOutput& output, std::string_view format)
    {
        return QByteArray::fromStdString(output.printed(format));
    }
    static QJsonObject parsed(const app::DrillOutput& output, std::string_view format)
    {
        return QJsonDocument::fromJson(printed(output, format)).object();
    }

private Q_SLOTS:
    void aCauseIsToldOnce()
    {
        const auto output = sample("a");
        for (const char* format : {"text", "sarif", "github"}) {
            const auto text = printed(output, format);
            QVERIFY2(text.count("Because a") == 1 && text.contains("[truthful:kill:a]"), text.constData());
            QVERIFY2(text.contains("The sender failed"), text.constData());
        }
        QVERIFY(printed(output, "text").contains("  03:10  a\n"));
        QVERIFY(printed(output, "github").startsWith("::error file=a.yml,line=8,title=notified::If a is killed"));
        QCOMPARE(printed(output, "junit").count("<failure"), 1);
        QCOMPARE(parsed(output, "json")["findings"].toArray().size(), 3);
    }

    void usersTextsStayText()
    {
        const std::string name = "x\033[2J\n::error::<b a=\"&\">%0A";
        const auto output = sample(name);
        for (const auto& format : deploy::lint::formats) {
            const auto text = printed(output, format.name);
            QVERIFY2(
                !text.contains('\033') && (format.name == "junit" || !text.contains("\n::error::")), text.constData());
        }
        QCOMPARE(printed(output, "github").count('\n'), 2);
        const QJsonValue json = parsed(output, "json"), sarif = parsed(output, "sarif");
        QCOMPARE(json["findings"][0]["failures"][0]["what"].toString().toStdString(), name);
        QCOMPARE(sarif["runs"][0]["results"][0]["ruleId"].toString(), QStringLiteral("notified"));
        QXmlStreamReader xml(printed(output, "junit"));
        while (!xml.atEnd())
            QVERIFY(xml.readNext() != QXmlStreamReader::Invalid && xml.name() != u"b");
    }

    void exitCodes()
    {
        auto output = sample("a");
        output.accepted[0] = "We know.";
        QCOMPARE(output.exitCode(), 1); // the other finding with that cause is not accepted yet
        output.accepted[1] = "We know.";
        QCOMPARE(output.exitCode(), 0);
        QVERIFY(!printed(output, "junit").contains("<error"));
        output.isInterrupted = true;
        QCOMPARE(output.exitCode(), 2);
    }

    /// No CI system may show such a drill as passed.
    void nothingWasJudged()
    {
        app::DrillOutput output;
        output.drilled.report = {.outcome = Outcome::NotJudged, .headline = "There is no alerting rule."};
        QCOMPARE(output.exitCode(), 2);
        QVERIFY(printed(output, "junit").contains("<error"));
        QVERIFY(printed(output, "sarif").contains("\"executionSuccessful\":false"));
        QVERIFY(printed(output, "github").startsWith("::error"));
        QCOMPARE(parsed(output, "json")["outcome"].toString(), QStringLiteral("not-judged"));
    }
};

HALAB_TEST(DrillOutputTest, "drill_output")
#include "drill_output_test.moc"
