// Tests the output formats and exit codes of `halab drill`, using a synthetic report.

#include "cli/operate/drill_output.h"
#include "drill/summary.h"
#include "lint/formats.h"
#include "support/registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamReader>

using namespace halab;

class DrillOutputTest : public QObject {
    Q_OBJECT

    using Outcome = drill::DrillReport::Outcome;

    /// Returns output with two findings that share a cause, and one unavoidable finding. `name` is used wherever
    /// user-supplied text can appear.
    static app::DrillOutput makeSampleOutput(const std::string& name)
    {
        using namespace drill;
        const drill::DrillRun run{.failures = {{.kind = DrillFailure::Kind::Kill, .names = {name}}}};
        const auto finding = [&](DrillPromise promise, Exemption exemption) {
            return drill::DrillFinding{.id = std::string(keywordOf(promise)) + ":kill:" + name,
                .promise = promise,
                .exemption = exemption,
                .run = run,
                .headline = name + " is lost.",
                .story = {{.at = std::chrono::seconds{190}, .text = name, .isViolation = true}},
                .alerts = {name}};
        };
        DrillRow row{.part = FailedPart::Prometheus,
            .failures = run.failures,
            .title = describeFailures(run.failures),
            .runs = 1,
            .runsDone = 1};
        row.cells.front() = {.verdict = DrillCell::Verdict::Broken, .text = "lost", .findingIndex = 0};
        const SourceLocation location{.file = name + ".yml", .line = 8};
        const verdict::DrillRepair repair{.edits = {},
            .changedLines = {{.location = location, .before = {name}, .after = {name}}},
            .isEffective = true,
            .resultText = name};
        app::DrillOutput out;
        out.result.report = {.outcome = Outcome::Broken,
            .headline = name,
            .rows = {row},
            .findings = {finding(DrillPromise::Notified, Exemption::None),
                finding(DrillPromise::Truthful, Exemption::None), finding(DrillPromise::Once, Exemption::SenderLost)},
            .assumptions = {name},
            .notTested = {name},
            .caveats = {name},
            .deliveries = {{.title = name, .rules = {name}, .outcomes = {{.receiver = name, .detail = name}}}}};
        out.result.causes = {{.keyword = "rule-on-one-server",
            .explanation = "Because " + name,
            .advice = name,
            .locations = {{.location = location, .lineText = name}},
            .repair = repair,
            .findingIndices = {0, 1}}};
        return out;
    }

    static QByteArray render(const app::DrillOutput& output, std::string_view format)
    {
        return QByteArray::fromStdString(output.render(format));
    }
    static QJsonObject renderAsJson(const app::DrillOutput& output, std::string_view format)
    {
        return QJsonDocument::fromJson(render(output, format)).object();
    }

private Q_SLOTS:
    void reportsSharedCauseOnce()
    {
        auto output = makeSampleOutput("a");
        output.isVerbose = true;
        for (const char* format : {"text", "sarif", "github"}) {
            const auto text = render(output, format);
            QVERIFY2(text.count("Because a") == 1 && text.contains("[truthful:kill:a]"), text.constData());
            QVERIFY2(text.contains("The sender failed"), text.constData());
        }
        QVERIFY(render(output, "text").contains("  03:10  a\n"));
        QVERIFY(render(output, "github").startsWith("::error file=a.yml,line=8,title=notified::If a is killed"));
        QCOMPARE(render(output, "junit").count("<failure"), 1);
        QCOMPARE(renderAsJson(output, "json")["findings"].toArray().size(), 3);
    }

    void namesExerciseInTextAndJson()
    {
        auto output = makeSampleOutput("a");
        for (const bool isVerbose : {false, true}) {
            output.isVerbose = isVerbose;
            QCOMPARE(render(output, "text").count("\n  Learn: Exercise 16 teaches this: halab run 16\n"), 1);
        }
        QCOMPARE(render(output, "json").count(R"("exercise":{"number":16,"lab":"watch-the-watchers"})"), 2);
        for (const char* format : {"sarif", "github", "junit"})
            QVERIFY2(!render(output, format).contains("halab run"), format);
    }

    void keepsShortReportWithinItsLimits()
    {
        auto output = makeSampleOutput("a");
        auto& cause = output.result.causes.front();
        cause.explanation.text = cause.advice = cause.locations.front().lineText =
            QByteArray("word ").repeated(200).toStdString();
        cause.repair->changedLines.resize(9, cause.repair->changedLines.front());
        output.result.report.assumptions.resize(40, "Assumed.");
        output.result.report.deliveries.resize(40, output.result.report.deliveries.front());
        const QString text = QString::fromUtf8(render(output, "text")), finding = text.section("\n\n", -2, -2);
        QVERIFY2(finding.contains("Helps:") && finding.contains("[truthful:kill:a]") && finding.count('\n') < 13,
            qPrintable(text));
        for (const QString& line : text.split('\n'))
            QVERIFY2(line.size() <= 100, qPrintable(line));
        output.result.report.findings.clear();
        output.result.report.rows.front().cells.front() = {.verdict = drill::DrillCell::Verdict::Kept};
        QVERIFY(render(output, "text").count('\n') <= 25);
    }

    void neverCutsFindingIds()
    {
        auto output = makeSampleOutput(std::string(110, 'n'));
        for (std::size_t i = 0; i < 2; ++i)
            QVERIFY(render(output, "text").contains(("[" + output.result.report.findings[i].id + "]").c_str()));
        output.acceptanceReasons[1] = "We know.";
        QVERIFY(render(output, "text").contains(output.result.report.findings[1].id.c_str()));
    }

    void saysWhichFailuresARepairWasTriedWith()
    {
        auto output = makeSampleOutput("a");
        auto& repair = *output.result.causes.front().repair;
        repair.resultText = "It helps if a is killed.";
        for (const std::size_t changeCount : {1U, 9U}) {
            repair.changedLines.resize(changeCount, repair.changedLines.front());
            QVERIFY(render(output, "text").contains(repair.resultText.c_str()));
        }
    }

    void escapesUserText()
    {
        const std::string name = "x\033[2J\n::error::<b a=\"&\">%0A";
        const auto output = makeSampleOutput(name);
        for (const auto& format : lint::outputFormats) {
            const auto text = render(output, format.name);
            QVERIFY2(
                !text.contains('\033') && (format.name == "junit" || !text.contains("\n::error::")), text.constData());
        }
        QCOMPARE(render(output, "github").count('\n'), 2);
        const QJsonValue json = renderAsJson(output, "json"), sarif = renderAsJson(output, "sarif");
        QCOMPARE(json["findings"][0]["failures"][0]["what"].toString().toStdString(), name);
        QCOMPARE(sarif["runs"][0]["results"][0]["ruleId"].toString(), QStringLiteral("notified"));
        QXmlStreamReader xml(render(output, "junit"));
        while (!xml.atEnd())
            QVERIFY(xml.readNext() != QXmlStreamReader::Invalid && xml.name() != u"b");
    }

    void exitCodeReflectsUnacceptedFindings()
    {
        auto output = makeSampleOutput("a");
        const auto accept = [&](std::size_t index) {
            output.acceptanceReasons[index] = "We know.";
            output.result.report.findings.at(index).isAccepted = true;
            drill::summarizeReport(output.result.report);
        };
        output.result.report.runs = output.result.report.runsDone = 1;
        accept(0);
        QCOMPARE(output.exitCode(), 1); // the other finding with that cause is not accepted yet
        accept(1);
        QCOMPARE(output.exitCode(), 0);
        QVERIFY(!render(output, "junit").contains("<error"));
        output.isInterrupted = true;
        QCOMPARE(output.exitCode(), 2);
    }

    /// A drill that could not be evaluated must not appear as passed in any CI output format.
    void unjudgedDrillIsAnError()
    {
        app::DrillOutput output;
        output.result.report = {.outcome = Outcome::NotEvaluated, .headline = "There is no alerting rule."};
        QCOMPARE(output.exitCode(), 2);
        QVERIFY(render(output, "junit").contains("<error"));
        QVERIFY(render(output, "sarif").contains("\"executionSuccessful\":false"));
        QVERIFY(render(output, "github").startsWith("::error"));
        QCOMPARE(renderAsJson(output, "json")["outcome"].toString(), QStringLiteral("not-judged"));
    }
};

HALAB_TEST(DrillOutputTest, "drill_output")
#include "drill_output_test.moc"
