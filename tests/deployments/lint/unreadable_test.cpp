// Tests linting a partly unreadable deployment. Hides each file in turn, and then a random sample of values. Hidden
// input must never add a lint error. If the findings change, a gap (deploy::Gap) must be reported.

#include "base/text.h"
#include "deploy/composed_pair.h"
#include "deploy/paths.h"
#include "host/world.h"
#include "support/registry.h"

#include <QDir>
#include <QRegularExpression>
#include <QtTest>

#include <random>
#include <set>

using namespace halab;

class UnreadableTest : public QObject {
    Q_OBJECT

    struct LintSummary {
        std::set<std::string> errors, findings; ///< rule IDs of the errors, and of the findings of any severity
        /// One line of text for each part of the deployment that could not be checked.
        std::set<std::string> gaps;
        bool hasServers = false;
    };

    static LintSummary summarizeLint(const deploy::InputFiles& files)
    {
        const auto input = deploy::readDeployment(files);
        LintSummary out;
        for (const auto& finding : lint::checkDeployment(input)) {
            // Skip hints from the config loader, because they only report the unreadable input.
            if (!lint::isLoaderFinding(finding) || finding.severity != lint::Severity::Hint)
                out.findings.insert(finding.rule);
            if (finding.severity == lint::Severity::Error)
                out.errors.insert(finding.rule);
        }
        const auto coverage = lint::coverageOf(input);
        for (const auto& gap : coverage.gaps)
            out.gaps.insert(deploy::formatGapLine(gap.listed));
        out.hasServers = !coverage.groups.empty();
        return out;
    }

    /// Returns the files in `folder`, or the built-in Compose fixture if `folder` is empty.
    static deploy::InputFiles loadFiles(const QString& folder)
    {
        if (folder.isEmpty())
            return {.texts = test::composed::makePairFiles(), .unread = {}, .individualFiles = {}};
        const auto machine = makeMachineHost();
        const auto collected = deploy::collectFiles(machine->host().disk(), {folder.toStdString()});
        deploy::InputFiles out;
        for (const auto& [name, text] : collected.value().texts)
            out.texts.emplace(deploy::relativeToFolder(folder.toStdString(), name), text);
        return out;
    }

    static void addDeploymentRows()
    {
        QTest::addColumn<QString>("folder");
        QTest::newRow("the composed pair") << QString();
        for (const char* kind : {"deployments", "examples"}) {
            const QDir directory(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/deployments/deploy/" + kind);
            for (const QString& name : directory.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
                QTest::addRow("%s/%s", kind, qPrintable(name)) << directory.filePath(name);
        }
    }

    static std::string failureMessage(const std::string& description, const deploy::InputFiles& files)
    {
        return description + "\n" + test::composed::formatLintReport(deploy::readDeployment(files));
    }

private Q_SLOTS:
    void unreadableFileIsGapNotError_data() { addDeploymentRows(); }
    void unreadableFileIsGapNotError()
    {
        QFETCH(const QString, folder);
        const auto originalFiles = loadFiles(folder);
        const auto before = summarizeLint(originalFiles);
        for (const auto& entry : originalFiles.texts) {
            const std::string& name = entry.first;
            auto files = originalFiles;
            files.texts.erase(name);
            files.unread.insert(name);
            const auto after = summarizeLint(files);
            QVERIFY2(std::ranges::includes(before.errors, after.errors),
                failureMessage("a new error without " + name, files).c_str());
            const bool isReportedAsGap =
                std::ranges::any_of(after.gaps, [&](const std::string& gap) { return gap.contains(name); });
            const bool mustBeReported =
                name.ends_with(".yml") || name.ends_with(".yaml") || after.findings != before.findings;
            QVERIFY2(isReportedAsGap || !mustBeReported, failureMessage(name + " is not named", files).c_str());
        }
    }

    static void objectOfUnknownKindMayBeAnAlertmanager()
    {
        auto files = loadFiles(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/deployments/deploy/examples/current");
        replaceAll(files.texts.at("operator/alertmanager.yaml"), "\nkind: Alertmanager\n", "\nkind: '{{ kind }}'\n");
        QVERIFY(!summarizeLint(files).errors.contains("alerts-not-accepted"));
    }

    void unreadableValueIsGapNotError_data() { addDeploymentRows(); }
    void unreadableValueIsGapNotError()
    {
        QFETCH(const QString, folder);
        const auto originalFiles = loadFiles(folder);
        const auto before = summarizeLint(originalFiles);
        struct ValueRange {
            std::string file;
            qsizetype offset, size;
        };
        std::vector<ValueRange> values;
        const QRegularExpression keyValuePattern(
            "^[ -]*[\\w.-]+: +([^|>&#\\s].*[^,\\[{\\n]|\\w)$", QRegularExpression::MultilineOption);
        for (const auto& [name, text] : originalFiles.texts)
            if (name.ends_with(".yml") || name.ends_with(".yaml"))
                for (auto matches = keyValuePattern.globalMatch(QString::fromLatin1(text.c_str()));
                     matches.hasNext();) {
                    const auto match = matches.next();
                    values.push_back({name, match.capturedStart(1), match.capturedLength(1)});
                }
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        std::ranges::shuffle(values, std::mt19937(static_cast<unsigned>(seed)));
        values.resize(std::min<std::size_t>(values.size(), std::max(25, qEnvironmentVariableIntValue("HALAB_CASES"))));
        std::string failures;
        for (const ValueRange& value : values) {
            auto files = originalFiles;
            std::string& text = files.texts.at(value.file);
            const auto offset = static_cast<std::size_t>(value.offset), size = static_cast<std::size_t>(value.size);
            const auto start = text.rfind('\n', offset) + 1;
            const std::string description =
                "seed " + std::to_string(seed) + ", " + value.file + ", " + text.substr(start, offset + size - start);
            text.replace(offset, size, "'{{ hidden }}'");
            const auto after = summarizeLint(files);
            if (!std::ranges::includes(before.errors, after.errors))
                failures += "\na new error: " + description;
            // A new gap is required only if hiding the value changed the findings.
            else if (after.hasServers && after.findings != before.findings && after.gaps == before.gaps)
                failures += "\nno gap is named: " + description;
        }
        QVERIFY2(failures.empty(), failures.c_str());
    }
};

HALAB_TEST(UnreadableTest, "unreadable")

#include "unreadable_test.moc"
