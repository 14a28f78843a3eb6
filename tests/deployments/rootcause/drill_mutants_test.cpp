// Plants one-line flaws that lose a notification, at once or after one failure, and counts how many the drill finds.
// HALAB_SEED chooses the typing mistakes, the machine, and the deployment for flaws that fit both.

#include "deploy/ferry_deployments.h"
#include "drill/delivery_survey.h"
#include "lint/linter.h"
#include "support/registry.h"
#include "verdict/baseline_findings.h"

#include <QTest>

#include <random>
#include <vector>

class DrillMutantsTest : public QObject {
    Q_OBJECT

    using Outcome = halab::drill::DrillReport::Outcome;
    enum class Base { Both, Compose, Operator };

    /// In `after`, "@" stands for a machine's address. Without `after`, the word between "<" and ">" is mistyped.
    struct Mutation {
        Base base;
        std::string before, after = {};
    };

    static std::vector<Mutation> mutations()
    {
        using enum Base;
        return {
            {Both, "- matchers: [severity=<critical>]"},
            {Both, "- matchers: [<severity>=critical]"},
            {Both, "[severity=~<critical>|"},
            {Both, "[crew=<deck>]"},
            {Both, "[alertname=<Watchdog>]"},
            {Both, "0m, labels: {severity: <critical>}"},
            {Both, "\"__<subject>\""},
            {Both, "{{ .<Status> }}"},
            {Both, "{{ .Status }}", "{{ .Status | shout }}"},
            {Both, "continue: true", "continue: false"},
            {Both, "receiver: pager", "receiver: log"},
            {Both, "pagerduty_configs:", "#"},
            {Both, "{severity: none}", "{severity: fatal}"},
            {Both, "source_matchers: [severity=fatal]", "source_matchers: [severity!=info]"},
            {Both, "active_time_intervals: [shift]", "mute_time_intervals: [week]"},
            {Both, "[severity=fatal]", "[severity=critical]"},
            {Compose, "job_name: <ramp>"},
            {Compose, "job=\"<rope>\""},
            {Compose, "[<rules>.yml]"},
            {Compose, "regex: replica", "regex: replica|severity"},
            {Compose, "action: labeldrop, regex: replica", "action: drop, source_labels: [alertname], regex: Ramp.*"},
            {Compose, "job_name: ramp,",
                "job_name: ramp, metric_relabel_configs: [{action: drop, source_labels: [__name__], regex: ramp_.*}],"},
            {Compose, "'10.7.0.1:9093', '10.7.0.2:9093'", "'@:9093'"},
            {Compose, "10.7.0.2:9093", "10.7.0.2:9094"},
            {Compose, "scheme: http", "scheme: https"},
            {Compose, "scheme: http", "path_prefix: /horn"},
            {Compose, "basic_auth_users: {}", "basic_auth_users: {mate: hash}"},
            {Compose, "resolve_timeout: 5m", "http_config: {proxy_url: 'http://@:3128'}"},
            {Compose, "smtp.example", "@"},
            {Compose, "ramp.example", "@"},
            {Compose, "deck.example", "@:8065"},
            {Compose, "deck.example", "localhost:8065"},
            {Operator, "port: <api>, namespace"},
            {Operator, "namespace: <dock>}]"},
            {Operator, "[{name: <horns>,"},
            {Operator, "ruleSelector: {matchLabels: {line: <ferry>"},
            {Operator, "name: <prometheus>}"},
            {Operator, "{port: 9093}", "{port: 80}"},
            {Operator, "2 # eyes", "1"},
            {Operator, "2 # horns", "1"},
            {Operator, "affinity:", "#"},
        };
    }

    static Mutation instantiate(Mutation mutation, std::mt19937& random)
    {
        if (mutation.base == Base::Both)
            mutation.base = random() % 2 == 0 ? Base::Compose : Base::Operator;
        if (mutation.after.empty()) {
            const auto begin = mutation.before.find('<'), length = mutation.before.find('>') - begin - 1;
            mutation.after = mutation.before.erase(begin, 1).erase(begin + length, 1);
            const auto at = begin + random() % length;
            mutation.after.replace(at, 1, random() % 2 == 0 ? 0 : 2, mutation.before[at]);
        }
        halab::replaceAll(mutation.after, "@", random() % 2 == 0 ? "10.7.0.1" : "10.7.0.2");
        return mutation;
    }

    static halab::edit::FileTexts filesOf(Base base)
    {
        return base == Base::Compose ? halab::test::ferry::composeFiles() : halab::test::ferry::operatorFiles();
    }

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
        for (const Base base : {Base::Compose, Base::Operator}) {
            const auto report = drillUntilLoss(filesOf(base));
            QVERIFY2(report.outcome == Outcome::NothingFound && report.rows.size() > 2 && report.caveats.empty(),
                report.headline.c_str());
        }
    }

    void findsNineOfTenFlaws()
    {
        const int seed = qEnvironmentVariableIsSet("HALAB_SEED") ? qEnvironmentVariableIntValue("HALAB_SEED") : 1;
        std::mt19937 random(static_cast<unsigned>(seed));
        std::vector<std::string> missed;
        for (const Mutation& pattern : mutations()) {
            const auto [base, before, after] = instantiate(pattern, random);
            if (drillUntilLoss(halab::test::ferry::changed(filesOf(base), before, after)).outcome != Outcome::Broken)
                missed.push_back(after);
        }
        qInfo("seed %d: missed %zu of %zu: %s", seed, missed.size(), mutations().size(),
            halab::joined(missed, " ; ").c_str());
        QVERIFY(missed.size() * 10 <= mutations().size());
    }
};

HALAB_TEST(DrillMutantsTest, "drill_mutants")
#include "drill_mutants_test.moc"
