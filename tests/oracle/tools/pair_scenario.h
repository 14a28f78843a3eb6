#pragma once

// A scripted scenario for testing `halab explain`: an Alertmanager pair, its receiver, and steps that each wait for a
// condition. Many scenarios run concurrently.

#include "oracle/alertmanager/relayed_alertmanager_pair.h"
#include "oracle/alertmanager/scripted_webhook.h"

#include <QJsonObject>
#include <QSet>

#include <deque>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace halab::test {

class PairScenario {
public:
    using ResponsePolicy = ScriptedWebhook::ResponsePolicy;
    /// Builds an Alertmanager configuration for the receiver's port.
    using ConfigFactory = std::function<QByteArray(int receiverPort)>;

    /// Sets up two Alertmanagers and a webhook that responds according to `policy`. Both Alertmanagers use
    /// `configuration`, unless `secondConfiguration` is given for the second.
    PairScenario(const char* name, ResponsePolicy policy, const ConfigFactory& configuration,
        const ConfigFactory& secondConfiguration = {})
        : name(name)
        , receiver(std::move(policy))
        , pair(
              configuration(receiver.port()), secondConfiguration ? secondConfiguration(receiver.port()) : QByteArray())
    {
    }

    /// Appends a step that waits for `condition` and then runs `action`. `description` completes "waits until …".
    PairScenario& when(const char* description, std::function<bool()> condition, std::function<void()> action = {})
    {
        m_steps.push_back({.description = description, .condition = std::move(condition), .action = std::move(action)});
        return *this;
    }
    /// Starts the Alertmanagers one after the other, and adds a step that runs `action` once they have formed a
    /// cluster.
    PairScenario& startCluster(std::function<void()> action)
    {
        pair.launch(0);
        when(
            "the first one runs", [this] { return RelayedAlertmanagerPair::isUp(pair[0]); },
            [this] { pair.launch(1); });
        return when(
            "both are a cluster", [this] { return pair.hasFormedCluster(); }, std::move(action));
    }
    bool isFinished() const { return m_steps.empty(); }
    /// Returns the description of the step being waited for, or an empty array if finished. Used in failure messages.
    QByteArray pendingCondition() const { return m_steps.empty() ? QByteArray() : m_steps.front().description; }

    void runReadySteps()
    {
        while (!m_steps.empty() && m_steps.front().condition()) {
            const auto action = std::move(m_steps.front().action);
            m_steps.pop_front();
            if (action)
                action();
        }
        if (isFinished())
            pair.end(); // frees resources for the other scenarios
    }

    const char* name;
    ScriptedWebhook receiver;
    RelayedAlertmanagerPair pair;
    /// The JSON output of `halab explain`, set by runScenarios().
    QJsonArray stories;

private:
    struct Step {
        const char* description;
        std::function<bool()> condition;
        std::function<void()> action;
    };

    std::deque<Step> m_steps;
};

/// Runs all scenarios concurrently until they finish or time out, and only then runs `halab explain` on their logs.
inline void runScenarios(const std::vector<std::unique_ptr<PairScenario>>& scenarios, int timeoutMs)
{
    eventually(
        [&] {
            for (const auto& scenario : scenarios)
                scenario->runReadySteps();
            return std::ranges::all_of(scenarios, [](const auto& scenario) { return scenario->isFinished(); });
        },
        timeoutMs);
    for (const auto& scenario : scenarios)
        scenario->stories = scenario->pair.explainLogs();
}

/// What `halab explain` reports for one job: the distinct causes, sorted, and how many notifications were accepted or
/// have an uncertain outcome.
struct JobDiagnosis {
    QStringList causes;
    int acceptedCount = 0, uncertainCount = 0;

    JobDiagnosis(const QJsonArray& stories, const QString& job)
    {
        QSet<QString> uniqueCauses;
        for (const auto& story : stories) {
            if (!story[u"group"].toString().contains("job=\"" + job + "\""))
                continue;
            for (const auto& explanation : story[u"explanations"].toArray())
                uniqueCauses.insert(explanation[u"cause"].toString());
            acceptedCount += static_cast<int>(story[u"messages"].toArray().size());
            uncertainCount += story[u"uncertain"].toInt();
        }
        causes = uniqueCauses.values();
        causes.sort();
    }
};

} // namespace halab::test
