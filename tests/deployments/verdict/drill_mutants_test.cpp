// Plants one-line flaws that lose a notification, at once or after one failure, and counts how many the drill finds.
// HALAB_SEED chooses the typing mistakes, the machine, and the deployment for flaws that fit both.

#include "drill/delivery_survey.h"
#include "lint/linter.h"
#include "support/registry.h"
#include "verdict/baseline_findings.h"
#include "verdict/planted_flaws.h"

#include <QTest>

#include <random>
#include <vector>

class DrillMutantsTest : public QObject {
    Q_OBJECT

    using Outcome = halab::drill::DrillReport::Outcome;

    /// Drills the loss of each machine, and stops at the first lost notification.
    static halab::drill::DrillReport drillUntilLoss(const halab::edit::FileTexts& files)
    {
        namespace drill = halab::drill;
        auto input = halab::verdict::makeDrillInput(halab::deploy::readDeployment(files));
        if (!input)
            return {.headline = input.error().toString()};
        // A drill starts with this review and reports all of its losses, so the long baseline run can be skipped.
        if (const auto deliveries = drill::surveyDeliveries(input->cluster, drill::DrillOptions().seed)) {
            const auto review = reviewBaseline(*input, halab::lint::checkDeployment(input->source), *deliveries);
            if (!review.losses.empty())
                return {.outcome = Outcome::Broken, .headline = review.losses.front().finding.headline};
        }
        halab::verdict::DeploymentDrill runner(std::move(*input),
            {.promises = {drill::DrillPromise::Notified},
                .kinds = {drill::DrillFailure::Kind::MachineOff},
                .isBrief = true,
                .cores = 1});
        bool isBroken = false;
        runner.finish([&] { isBroken = runner.result().report.outcome == Outcome::Broken; }, [&] { return isBroken; });
        return runner.result().report;
    }

private Q_SLOTS:
    void passesUnchangedDeployments()
    {
        using namespace halab::test::ferry;
        for (const Platform platform : {Platform::Compose, Platform::Operator}) {
            const auto report = drillUntilLoss(filesOf(platform));
            QVERIFY2(report.outcome == Outcome::NothingFound && report.rows.size() > 2 && report.caveats.empty(),
                report.headline.c_str());
        }
    }

    void findsNineOfTenFlaws()
    {
        using namespace halab::test::ferry;
        const int seed = qEnvironmentVariableIsSet("HALAB_SEED") ? qEnvironmentVariableIntValue("HALAB_SEED") : 1;
        std::mt19937 random(static_cast<unsigned>(seed));
        std::vector<std::string> missed;
        for (const Mutation& pattern : mutations()) {
            const auto [platform, before, after] = instantiate(pattern, random);
            if (drillUntilLoss(changed(filesOf(platform), before, after)).outcome != Outcome::Broken)
                missed.push_back(after);
        }
        qInfo("seed %d: missed %zu of %zu: %s", seed, missed.size(), mutations().size(),
            halab::joined(missed, " ; ").c_str());
        QVERIFY(missed.size() * 10 <= mutations().size());
    }
};

HALAB_TEST(DrillMutantsTest, "drill_mutants")
#include "drill_mutants_test.moc"
