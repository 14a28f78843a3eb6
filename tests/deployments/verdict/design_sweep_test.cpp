// Judges seeded designs that are built through the editor's forms. A sound design and its exports must be green. A
// design with one planted flaw must get a known cause, and become green by the offered fixes.

#include "export/export_support.h"
#include "host/world.h"
#include "lint/linter.h"
#include "support/random_designs.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/judge.h"

#include <algorithm>

using namespace halab;
using namespace halab::test;

namespace design_sweep_test {

using drill::VerdictTone, verdict::JudgeDepth;

constexpr std::array sampledSeeds{0U, 29U, 32U}; ///< One sound design, and two flaws.

struct Judgement {
    verdict::DrillInput input;
    verdict::DeploymentDrillResult result = {};
    drill::ClusterVerdict verdict = {};
};

Judgement judge(Result<verdict::DrillInput> input, JudgeDepth depth)
{
    if (!input)
        return {.input = {}, .verdict = {.sentence = input.error().toString()}};
    drill::DrillOptions options = optionsFor(depth);
    options.cores = 1;
    verdict::DeploymentDrill drill(*input, options);
    drill.finish();
    Judgement out{.input = std::move(*input), .result = drill.result()};
    out.verdict = makeVerdict(out.result);
    return out;
}

edit::FileTexts filesOf(const lab::ClusterDesign& design) { return generateDesignFiles(design, lab::TimingPreset({})); }

Judgement judgeDesign(const lab::ClusterDesign& design, JudgeDepth depth)
{
    return judge(verdict::loadLabDrillInput(filesOf(design)), depth);
}

std::string describeSentenceAndRows(const drill::ClusterVerdict& verdict)
{
    return verdict.sentence + " " + joined(verdict.rows, "; ", drill::describeRow);
}

/// Leaves out what only the full drill shows: the unavoidable harm at other moments, and after a failure's end.
std::string describeAvoidableHarm(const drill::ClusterVerdict& verdict)
{
    return verdict.sentence + " " + joined(verdict.rows, "; ", [](const drill::VerdictRow& row) {
        return row.tone == VerdictTone::Good || row.isUnavoidable ? titleOf(row.part) : describeRow(row);
    });
}

std::string describeVerdict(const drill::ClusterVerdict& verdict)
{
    return describeSentenceAndRows(verdict) + joined(verdict.problems, "", [](const drill::VerdictProblem& problem) {
        return "\n" + problem.title + " [" + problem.causeId + "] " + problem.cause + " " + problem.advice;
    }) + "\n";
}

/// Returns the files of an export, after the user has filled in its values. The drill supplies the secrets.
Result<deploy::DeploymentInput> exportAndFillIn(const lab::ClusterDesign& design, const exports::ExportTarget& target)
{
    exports::ExportOptions options;
    options.notificationUrl = "https://tickets.example.org/alerts";
    options.heartbeatUrl = "https://beat.example.org/ping";
    options.releases.needsDebian13 = target.name == "debian"; // Debian 12 lacks Teams
    const auto exported = exports::exportDeployment(convert::makeDesignDeployment(design, "/design"), target, options);
    HALAB_TRY(exported);
    auto texts = textsOf(*exported);
    for (const exports::MissingValue& value : exported->missingValues)
        if (value.kind == exports::MissingValue::Kind::DeadAddress)
            for (auto& [path, text] : texts)
                replaceAll(text, value.text, "shop.example.org:8080");
    std::erase_if(texts, [](const auto& file) { return file.first.starts_with(exports::exportSecretsFolder); });
    return deploy::readDeployment(std::move(texts));
}

/// Returns the errors and warnings of `halab check` for the export to each target.
std::string listWarningsOfExports(const lab::ClusterDesign& design)
{
    std::string out;
    for (const exports::ExportTarget& target : exports::exportTargets()) {
        const auto exported = exportAndFillIn(design, target);
        if (!exported)
            return std::string(target.name) + ": " + exported.error().toString();
        for (const lint::CheckFinding& finding : lint::checkDeployment(*exported))
            if (finding.severity != lint::Severity::Hint)
                out += std::string(target.name) + ": " + finding.rule + ": " + finding.message + "\n";
    }
    return out;
}

Status applyFix(lab::ClusterDesign& design, const verdict::ProblemFix& fix)
{
    if (const auto* gesture = std::get_if<lab::DesignEdit>(&fix)) {
        HALAB_TRY(applyDesignEdit(design, *gesture));
        return {};
    }
    const auto files = edit::withEdits(filesOf(design), std::get<std::vector<edit::TextEdit>>(fix));
    HALAB_TRY(files);
    const auto exercise = convert::loadLabFromFiles(*files);
    HALAB_TRY(exercise);
    design = designOf(*exercise);
    return {};
}

/// Returns the causes of which the first verdict on a design with `flaw` must name one.
std::vector<std::string> expectedCausesOf(DesignFlaw flaw)
{
    switch (flaw) {
    case DesignFlaw::MissingAlertLink:
        return {"alertmanager-not-told"};
    case DesignFlaw::MissingGossip:
        return {"no-cluster"};
    case DesignFlaw::OnePrometheus:
    case DesignFlaw::OneAlertmanager:
        return {"single"};
    case DesignFlaw::OneMachine:
        return {"only-machine"};
    case DesignFlaw::SlowIntervals:
        return {"evaluation-interval-long", "scrape-interval-long"};
    case DesignFlaw::DifferingLabels:
        return {"labels-differ"};
    case DesignFlaw::EmptyReceiver:
        return {"routed-to-nobody"};
    case DesignFlaw::RuleOnOneServer:
        return {"rule-on-one-server"};
    }
    return {};
}

} // namespace design_sweep_test

class DesignSweepTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void soundDesignIsGreen_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < soundDesignCount; ++seed)
            if (isWholeSweep() || std::ranges::contains(design_sweep_test::sampledSeeds, seed))
                QTest::addRow("seed %u", seed) << seed;
    }
    /// Checks each export, but drills only one, because a drill takes many seconds.
    static void soundDesignIsGreen()
    {
        using namespace design_sweep_test;
        QFETCH(const unsigned, seed);
        const RandomDesign built(seed);
        const std::string warnings = listWarningsOfExports(built.design());
        QVERIFY2(warnings.empty(), (warnings + built.log()).c_str());
        const auto designed = judgeDesign(built.design(), JudgeDepth::EachFailure).verdict;
        QVERIFY2(designed.tone == VerdictTone::Good, (describeVerdict(designed) + built.log()).c_str());

        const exports::ExportTarget& target = exports::exportTargets()[seed % exports::exportTargets().size()];
        const auto exported =
            judge(verdict::makeDrillInput(exportAndFillIn(built.design(), target).value()), JudgeDepth::EachMoment);
        const std::string failure = std::string(target.name) + ": " + describeVerdict(exported.verdict) +
            "design: " + describeVerdict(designed) + built.log();
        QVERIFY2(exported.result.report.outcome == drill::DrillReport::Outcome::NothingFound, failure.c_str());
        if (target.name != "docker" && target.name != "compose") // these put all servers on one machine
            QVERIFY2(describeAvoidableHarm(exported.verdict) == describeAvoidableHarm(designed), failure.c_str());
    }

    static void flawIsExplainedAndFixed_data()
    {
        QTest::addColumn<std::size_t>("flawIndex");
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = soundDesignCount; seed < seededDesignCount; ++seed)
            if (const auto i = std::size_t(flawOfSeed(seed));
                isWholeSweep() || std::ranges::contains(design_sweep_test::sampledSeeds, seed))
                QTest::addRow("%s, seed %u", designFlawNames.at(i), seed) << i << seed;
    }
    void flawIsExplainedAndFixed()
    {
        using namespace design_sweep_test;
        constexpr int fixesMax = 4; // A fix may be only the first of several.
        QFETCH(const std::size_t, flawIndex);
        QFETCH(const unsigned, seed);
        const RandomDesign built = makeSeededDesign(seed);
        lab::ClusterDesign design = built.design();
        std::string history;
        for (int fixCount = 0;; ++fixCount) {
            const Judgement judged = judgeDesign(design, JudgeDepth::EachPart);
            const auto& problems = judged.verdict.problems;
            history += describeVerdict(judged.verdict);
            const std::string failure = history + built.log();
            for (const drill::VerdictProblem& problem : problems)
                QVERIFY2(!problem.causeId.empty() && problem.causeId != "unknown", failure.c_str());
            const auto isExpected = [&](const drill::VerdictProblem& problem) {
                return std::ranges::contains(expectedCausesOf(DesignFlaw(flawIndex)), problem.causeId);
            };
            // Long intervals delay an alert only if its cause begins between the scrapes of two replicas.
            if (fixCount == 0 && DesignFlaw(flawIndex) == DesignFlaw::SlowIntervals)
                if (++(problems.empty() ? m_harmlessSlowCount : m_delayingSlowCount); problems.empty())
                    return;
            QVERIFY2(fixCount > 0 || std::ranges::any_of(problems, isExpected), failure.c_str());
            if (judged.verdict.tone == VerdictTone::Good)
                break;
            QVERIFY2(!problems.empty() && fixCount < fixesMax, failure.c_str());
            std::optional<verdict::ProblemFix> fix;
            for (std::size_t i = 0; i < problems.size() && !fix; ++i)
                fix = findFix(judged.input, judged.result, problems[i]);
            QVERIFY2(fix && applyFix(design, *fix), failure.c_str());
        }
        const std::string warnings = listWarningsOfExports(design);
        QVERIFY2(warnings.empty(), (warnings + history + built.log()).c_str());
    }

    /// The sample has one server of each kind, and no rule that watches them.
    static void fixesTurnTheSingleSampleIntoAPair()
    {
        using namespace design_sweep_test;
        constexpr int fixesMax = 12;
        const auto machine = makeMachineHost();
        const auto files = deploy::collectFiles(
            machine->host().disk(), {qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/docs/examples/single"});
        const auto cluster = convert::makeClusterFiles(deploy::readDeployment(files.value()).deployment, "single");
        lab::ClusterDesign design = designOf(convert::loadLabFromFiles(cluster.value().files).value());
        std::string history;
        for (int fixCount = 0;; ++fixCount) {
            const Judgement judged = judgeDesign(design, JudgeDepth::EachFailure);
            history += describeVerdict(judged.verdict);
            if (judged.verdict.tone == VerdictTone::Good)
                break;
            std::optional<verdict::ProblemFix> fix;
            for (std::size_t i = 0; i < judged.verdict.problems.size() && !fix; ++i)
                fix = findFix(judged.input, judged.result, judged.verdict.problems[i]);
            QVERIFY2(fix && fixCount < fixesMax && applyFix(design, *fix), history.c_str());
        }
    }

    void cleanupTestCase() const { QVERIFY(m_delayingSlowCount >= m_harmlessSlowCount); }

private:
    int m_delayingSlowCount = 0, m_harmlessSlowCount = 0;
};

HALAB_TEST(DesignSweepTest, "design_sweep")
#include "design_sweep_test.moc"
