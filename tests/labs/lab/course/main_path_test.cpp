// Solves each lab of the main path once, as students get it. At each step, the rules in ../rules try what a student
// could do instead. A whole sweep adds the long version of every lab. HALAB_SEED changes the random choices.
//
//     test_lab main_path followsTheRules:watchdog/short

#include "lab/recording/recording_helpers.h"
#include "lab/rules/absence_checks.h"
#include "lab/rules/demonstrations.h"
#include "lab/rules/idle_student.h"
#include "lab/rules/near_misses.h"
#include "lab/rules/repair_mutants.h"
#include "lab/rules/solved_run.h"
#include "lab/rules/wrong_actions.h"
#include "lab/runner/lab_drill_cache.h"
#include "support/nonsense_language.h"
#include "support/registry.h"

#include <QScopeGuard>

namespace lt = halab::test::lab;

class MainPathTest : public QObject {
    Q_OBJECT

    static std::uint64_t digestOfSolvedRun(const halab::lab::SessionOptions& options, bool usesNonsense)
    {
        const auto restore = qScopeGuard([cache = halab::lab::labDrillCache()] {
            halab::test::useNonsenseLanguage(false);
            halab::lab::setLabDrillCache(cache);
        });
        halab::test::useNonsenseLanguage(usesNonsense);
        if (usesNonsense)
            halab::lab::setLabDrillCache(nullptr);
        lt::SolvedRun solved(options);
        solved.play();
        return solved.session().world().trace().digest();
    }

    /// The same seed must give the same trace without a recording, without cached drills, and with nonsense for every
    /// translated text. The solution must also pass with the seed 6, and with HALAB_SEEDS=200 up to 199.
    static void verifySeeds(halab::lab::Session& solved, halab::lab::SessionOptions options)
    {
        const auto digest = solved.world().trace().digest();
        QCOMPARE(digestOfSolvedRun(options, true), digest);
        const auto& exercise = solved.exercise();
        const bool gossips = exercise.id != "why-two" && // only gossip is random
            std::ranges::contains(exercise.nodes, halab::lab::NodeKind::Alertmanager, &halab::lab::NodeSpec::kind);
        const auto end = std::max(7, qEnvironmentVariableIntValue("HALAB_SEEDS"));
        for (options.seed = 6; std::cmp_less(options.seed, end); ++options.seed)
            QVERIFY(digestOfSolvedRun(options, false) != digest || !gossips || options.seed == exercise.seed);
    }

private Q_SLOTS:
    static void followsTheRules_data() { halab::test::addSweptLabRows(); }
    static void followsTheRules()
    {
        QFETCH(const halab::test::LabVersion, version);
        const auto options = lt::courseLabOptions(version);
        auto recorded = options;
        recorded.records = true;
        halab::Random random(qEnvironmentVariable("HALAB_SEED", "1").toULongLong());
        const lt::StudentRun ahead(options);
        lt::SolvedRun solved(recorded);
        solved.play([&](lt::StudentRun& run) {
            lt::verifyWaitingPassesNothing(run);
            lt::verifyGoalNeedsMove(run);
            lt::verifyNearMisses(run);
            lt::verifyAbsenceNeedsRunningNodes(run);
            lt::verifyWrongCommands(run, options, random);
            lt::verifyWrongAnswers(run);
            lt::verifyReversedMistake(run, random);
            lt::verifyRepairMutants(run, random);
            lt::verifyDemonstration(run, *ahead);
        });
        lt::recorded::verifyRegradeMatchesRun(solved.session());
        verifySeeds(solved.session(), options);
    }
};

HALAB_TEST(MainPathTest, "main_path")
#include "main_path_test.moc"
