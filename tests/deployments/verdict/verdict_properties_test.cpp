// Changes the test deployments at random, and checks that no change makes the drill pass on a guess. HALAB_SEED chooses
// the changes, and HALAB_CASES how many each deployment gets.

#include "deploy/ferry_deployments.h"
#include "export/export_support.h"
#include "lint/linter.h"
#include "lint/rule.h"
#include "support/registry.h"

#include <QRegularExpression>

#include <random>
#include <set>

using namespace halab;

class VerdictPropertiesTest : public QObject {
    Q_OBJECT

    using Outcome = drill::DrillReport::Outcome;
    using Texts = edit::FileTexts;

    std::map<std::string, Texts> m_deployments;
    std::map<std::string, Outcome> m_outcomes; ///< A cache for the unchanged deployments.
    std::mt19937 m_random{qEnvironmentVariable("HALAB_SEED", "1").toUInt()};
    const int m_cases = qEnvironmentVariable("HALAB_CASES", "1").toInt();
    int m_lossCount = 0, m_fieldCount = 0, m_splitCount = 0, m_deletionCount = 0;

    /// Drills the loss of each machine.
    static Outcome outcomeOf(const Texts& files)
    {
        auto input = verdict::makeDrillInput(deploy::readDeployment(files));
        if (!input)
            return Outcome::NotEvaluated;
        verdict::DeploymentDrill runner(std::move(*input),
            {.promises = {drill::DrillPromise::Notified},
                .kinds = {drill::DrillFailure::Kind::MachineOff},
                .isBrief = true,
                .cores = 1});
        runner.finish({}, {});
        return runner.result().report.outcome;
    }

    const Texts& currentFiles() const { return m_deployments.at(QTest::currentDataTag()); }

    Outcome currentOutcome()
    {
        const auto [entry, isNew] = m_outcomes.try_emplace(QTest::currentDataTag());
        if (isNew)
            entry->second = outcomeOf(currentFiles());
        return entry->second;
    }

    Texts::iterator pickFile(Texts& files)
    {
        return std::next(files.begin(), static_cast<std::ptrdiff_t>(m_random() % files.size()));
    }

    static std::multiset<std::string> rulesFoundIn(const Texts& files)
    {
        std::multiset<std::string> out;
        for (const lint::CheckFinding& finding : lint::checkDeployment(deploy::readDeployment(files)))
            out.insert(finding.rule);
        return out;
    }

    static bool checkReportsLoss(const Texts& files)
    {
        return std::ranges::any_of(lint::checkDeployment(deploy::readDeployment(files)), [](const auto& finding) {
            return finding.severity == lint::Severity::Error && lint::ruleOf(finding).lossHeadline != nullptr;
        });
    }

    void addDeployments()
    {
        QTest::addColumn<int>("unused");
        for (const auto& [name, files] : m_deployments)
            QTest::newRow(name.c_str()) << 0;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_deployments = {
            {"ferry compose", test::ferry::composeFiles()}, {"ferry operator", test::ferry::operatorFiles()}};
        const QDir root(test::sourceFolder() + "/tests/deployments/deploy/deployments");
        for (const QFileInfo& folder : root.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            const std::string path = folder.filePath().toStdString();
            const auto collected = deploy::collectFiles(makeMachineHost()->host().disk(), {path});
            QVERIFY(collected);
            for (const auto& [name, text] : collected->texts)
                m_deployments[folder.fileName().toStdString()][name.substr(path.size() + 1)] = text;
        }
    }

    void neverPassesWhatCheckCallsLost_data() { addDeployments(); }
    void neverPassesWhatCheckCallsLost()
    {
        for (int attempt = 0, drilled = 0; attempt < 60 * m_cases && drilled < m_cases; ++attempt) {
            Texts files = currentFiles();
            std::string& text = pickFile(files)->second;
            const std::size_t at = m_random() % text.size();
            if (std::isalnum(static_cast<unsigned char>(text[at])) == 0)
                continue;
            text.insert(at, 1, text[at]); // a typing mistake
            if (!checkReportsLoss(files))
                continue;
            ++drilled;
            ++m_lossCount;
            QVERIFY2(
                outcomeOf(files) != Outcome::NothingFound, text.substr(at - std::min<std::size_t>(at, 40), 80).c_str());
        }
    }

    void deletedFileNeverTurnsFailureIntoPass_data() { addDeployments(); }
    void deletedFileNeverTurnsFailureIntoPass()
    {
        for (int i = 0; i < m_cases && currentFiles().size() > 1 && currentOutcome() != Outcome::NothingFound; ++i) {
            Texts files = currentFiles();
            const std::string name = files.extract(pickFile(files)).key();
            QVERIFY2(outcomeOf(files) != Outcome::NothingFound, name.c_str());
            ++m_deletionCount;
        }
    }

    void unclassifiedFieldNeverPasses_data() { addDeployments(); }
    void unclassifiedFieldNeverPasses()
    {
        // A line of a server's service, container, resource or chart values, beside which the field is inserted.
        const QRegularExpression sibling(R"(^( +)(image: \S*prom\S*/(prometheus|alertmanager)\b|replica(s|Count): \d))",
            QRegularExpression::MultilineOption);
        std::vector<Texts> variants;
        for (const auto& [name, text] : currentFiles()) {
            const QString original = QString::fromStdString(text);
            for (const QRegularExpressionMatch& match : sibling.globalMatch(original))
                variants.emplace_back(currentFiles())[name] =
                    QString(original)
                        .insert(match.capturedStart(), match.captured(1) + "futureField: 7\n")
                        .toStdString();
        }
        std::ranges::shuffle(variants, m_random);
        for (int i = 0; i < m_cases && i < std::ssize(variants); ++i, ++m_fieldCount)
            QVERIFY(outcomeOf(variants.at(static_cast<std::size_t>(i))) != Outcome::NothingFound);
    }

    void siblingFoldersChangeNoVerdict_data() { addDeployments(); }
    void siblingFoldersChangeNoVerdict()
    {
        const auto isManifest = [](const auto& file) { return file.second.contains("\nkind: "); };
        for (int i = 0; i < m_cases && std::ranges::all_of(currentFiles(), isManifest); ++i, ++m_splitCount) {
            Texts split;
            for (const auto& [name, text] : currentFiles())
                for (const QString& document : QString::fromStdString(text).split("---\n", Qt::SkipEmptyParts))
                    split["part" + std::to_string(m_random() % 3) + "/" + name] += "---\n" + document.toStdString();
            QCOMPARE(joined(rulesFoundIn(split)), joined(rulesFoundIn(currentFiles())));
            QCOMPARE(outcomeOf(split), currentOutcome());
        }
    }

    void triesEnoughCases() const
    {
        qInfo(
            "%d losses, %d fields, %d splits, %d deletions", m_lossCount, m_fieldCount, m_splitCount, m_deletionCount);
        QVERIFY(m_lossCount >= 5 && m_fieldCount >= 10 && m_splitCount >= 5 && m_deletionCount >= 5);
    }
};

HALAB_TEST(VerdictPropertiesTest, "verdict_properties")
#include "verdict_properties_test.moc"
