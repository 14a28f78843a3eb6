// Tests that near_misses/LAB.yaml covers every version of every lab. main_path_test.cpp plays the cases.

#include "lab/rules/near_misses.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <algorithm>
#include <set>

namespace lt = halab::test::lab;

class NearMissesTest : public QObject {
    Q_OBJECT

    /// Returns true if the student creates or ends a silence in `step`, or may do so in a challenge.
    static bool isSilenceStep(const halab::lab::Step& step)
    {
        using enum halab::lab::Action::Kind;
        if (step.challenge)
            return std::ranges::contains(step.challenge->only, halab::lab::Challenge::silence);
        return std::ranges::any_of(step.solve, [](const halab::lab::Action& action) {
            return action.kind == SilenceCreate || action.kind == SilenceExpire || action.kind == SilencesImport;
        });
    }

    static void verifySilenceCases(const halab::lab::Step& step, const std::vector<lt::NearMiss>& cases)
    {
        for (const std::string kind : {"too_wide", "too_narrow", "respelled"}) {
            const auto isOfKind = [&](const lt::NearMiss& miss) {
                return miss.step == step.id && miss.silence == kind &&
                    miss.mustStayOpen.empty() == (kind == "respelled");
            };
            QVERIFY2(std::ranges::any_of(cases, isOfKind), (step.id + " has no case “silence: " + kind + "”").c_str());
        }
    }

    static void verifyChecksAreCovered(const halab::lab::Step& step, const std::vector<lt::NearMiss>& cases)
    {
        for (const auto& check : step.checks) {
            const auto isCovering = [&](const lt::NearMiss& miss) {
                return std::ranges::contains(miss.mustStayOpen, check.id);
            };
            // repair_mutants.h covers the checks that need a drill.
            QVERIFY2(check.guard || check.skipHeadless || check.predicate->requiredDrill() ||
                    !check.predicate->questions().empty() || std::ranges::any_of(cases, isCovering),
                ("no near miss is about " + check.id).c_str());
        }
    }

private Q_SLOTS:
    static void everyStepHasItsCases_data() { halab::test::addGuidedLabRows(); }
    static void everyStepHasItsCases()
    {
        using enum halab::lab::LabPart;
        QFETCH(const QString, lab);
        const QString name = QTest::currentDataTag();
        const auto load = [&](halab::lab::LabPart part) {
            return loadExercise(halab::makeMachineHost()->host().disk(), lab.toStdString(), "classroom", 0, part)
                .value();
        };
        const auto exercise = load(Long);
        auto steps = exercise.steps;
        if (halab::test::mainPathLabs().contains(name))
            steps.append_range(load(halab::test::isWorkshopLab(name) ? Goal : Short).steps);
        const auto misses = lt::loadNearMisses(exercise.id);
        QVERIFY2(!misses.empty(), "the lab has no near misses");
        for (const auto& miss : misses)
            QVERIFY2(std::ranges::contains(steps, miss.step, &halab::lab::Step::id), miss.step.c_str());
        for (const auto& step : steps) {
            auto cases = misses; // may be about the checks of the next step, but a goal stands alone
            std::erase_if(
                cases, [&](const lt::NearMiss& miss) { return (miss.step == "goal") != (step.id == "goal"); });
            verifyChecksAreCovered(step, cases);
            if (isSilenceStep(step))
                verifySilenceCases(step, cases);
        }
        const auto solutions = std::ranges::count_if(misses,
            [&](const lt::NearMiss& miss) { return miss.mustPass.size() == exercise.steps.front().checks.size(); });
        QVERIFY2(!exercise.isChallenge() || (solutions >= 2 && std::ssize(misses) - solutions >= 3),
            "a challenge needs 2 solutions and 3 near misses");
    }
};

HALAB_TEST(NearMissesTest, "near_misses")
#include "near_misses_test.moc"
