// Tests that a step about notifications passes only if the receiver got what the solution shows. Each such step is
// solved again after its demonstration was spoilt: by a silence, by ending one, or by cutting off the receiver.

#include "host/vocabulary.h"
#include "lab/solved_labs.h"
#include "lab/student_script.h"
#include "support/forked.h"
#include "support/registry.h"

#include <algorithm>
#include <set>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class DemonstrationsTest : public QObject {
    Q_OBJECT

    using Session = halab::lab::Session;

    using Spoiler = void (*)(Session& run, const std::string& alertmanager);

    struct Outcome {
        bool hasPassed = false;
        std::set<std::string> statuses; ///< Of the notifications that arrived until the step ended.
    };

    static Outcome solveCurrentStep(Session& run, halab::Duration limit, Spoiler spoil = nullptr)
    {
        Outcome out;
        const int step = run.runner().currentStep();
        const int subscription = run.world().trace().subscribe(
            [&](const halab::Event& event) { out.statuses.insert(event.fieldText("status")); },
            halab::kind::notificationReceived);
        for (const auto& node : run.exercise().nodes)
            if (spoil != nullptr && node.kind == halab::lab::NodeKind::Alertmanager)
                spoil(run, node.name);
        if (run.runner().currentStep() == step)
            (void)run.solveStep();
        run.world().runUntil([&] { return run.runner().currentStep() != step || run.runner().hasFailed(); }, limit);
        run.world().trace().unsubscribe(subscription);
        out.hasPassed = run.runner().currentStep() != step;
        return out;
    }

    static bool isDemonstration(const halab::lab::Step& step)
    {
        const auto acts = [](const halab::lab::Action& action) {
            return action.kind != halab::lab::Action::Kind::Answer && action.kind != halab::lab::Action::Kind::UiOpen;
        };
        const auto needsDrill = [](const halab::lab::Check& check) {
            return check.predicate->requiredDrill() != nullptr;
        };
        const auto words = QString::fromStdString(step.text + step.takeaway);
        return (words.contains(u"webhook") || words.contains(u"notif")) && std::ranges::any_of(step.solve, acts) &&
            step.rounds.empty() && std::ranges::none_of(step.checks, needsDrill);
    }

    static void silenceEverything(Session& run, const std::string& node)
    {
        run.request(node, lt::makeSilenceRequest(".+"), 5s, [](const auto& /*response*/) {});
    }

    static void expireEverything(Session& run, const std::string& node)
    {
        (void)lt::performAsStudent(run, "{silence.expire: {at: " + node + ", match: {}}}");
    }

    static void cutOffWebhook(Session& run, const std::string& node)
    {
        (void)run.perform({.fault = "partition", .node = node, .otherNode = "webhook"}, halab::lab::Actor::Student);
    }

    static void verifySpoiltStep(Session& run, Spoiler spoil, const Outcome& solved, halab::Duration duration)
    {
        const auto id = run.runner().step()->id;
        const auto spoilt = solveCurrentStep(run, duration + 15s, spoil);
        QVERIFY2(
            !spoilt.hasPassed || spoilt.statuses == solved.statuses, (id + " passes with another outcome").c_str());
    }

private Q_SLOTS:
    static void passesOnlyWithOutcomeOfSolution_data() { lt::addSweptLabAndTimingRows(); }
    static void passesOnlyWithOutcomeOfSolution()
    {
        QFETCH(const QString, lab);
        const auto solved = lt::openSimulated(lab, "classroom"), spoilt = lt::openSimulated(lab, "classroom");
        QVERIFY(solved && spoilt);
        for (const auto& step : solved->exercise().steps) {
            if (!isDemonstration(step) || solved->exercise().incident)
                continue;
            QVERIFY(lt::advanceToStep(*solved, step.id) && lt::advanceToStep(*spoilt, step.id));
            const auto start = solved->world().now();
            const auto outcome = solveCurrentStep(*solved, 10min);
            QVERIFY2(outcome.hasPassed, step.id.c_str());
            const auto duration = solved->world().now() - start;
            halab::test::verifyInFork([&] { verifySpoiltStep(*spoilt, silenceEverything, outcome, duration); });
            if (step.text.contains("webhook")) // other steps show what an Alertmanager holds back
                halab::test::verifyInFork([&] { verifySpoiltStep(*spoilt, cutOffWebhook, outcome, duration); });
            if (!spoilt->runner().evidence().events().of(halab::kind::silenceCreated).empty())
                halab::test::verifyInFork([&] { verifySpoiltStep(*spoilt, expireEverything, outcome, duration); });
        }
    }
};

HALAB_TEST(DemonstrationsTest, "demonstrations")
#include "demonstrations_test.moc"
