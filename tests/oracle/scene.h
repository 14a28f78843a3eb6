#pragma once

// A scripted scenario for testing `halab explain`: an Alertmanager pair, its receiver, and steps that each wait for a
// condition. Many scenarios run concurrently.

#include "oracle/explained_pair.h"
#include "oracle/pager.h"

#include <QJsonObject>
#include <QSet>

#include <deque>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace halab::test {

class Scene {
public:
    using Mood = Pager::Mood;
    /// Builds an Alertmanager configuration for the receiver's port.
    using Configuration = std::function<QByteArray(int pager)>;

    /// If `secondConfiguration` is empty, both members use `configuration`.
    Scene(const char* name, Mood mood, const Configuration& configuration, const Configuration& other = {})
        : name(name)
        , pager(std::move(mood))
        , pair(configuration(pager.port()), other ? other(pager.port()) : QByteArray())
    {
    }

    /// Appends a step that waits for `condition` and then runs `action`. `description` completes "waits until …".
    Scene& when(const char* what, std::function<bool()> holds, std::function<void()> act = {})
    {
        m_steps.push_back({.what = what, .holds = std::move(holds), .act = std::move(act)});
        return *this;
    }
    /// Starts the Alertmanagers one after the other, and adds a step that runs `action` once they have formed a
    /// cluster.
    Scene& startCluster(std::function<void()> act)
    {
        pair.launch(0);
        when(
            "the first one runs", [this] { return ExplainedPair::isUp(pair[0]); }, [this] { pair.launch(1); });
        return when(
            "both are a cluster", [this] { return pair.isCluster(); }, std::move(act));
    }
    bool isOver() const { return m_steps.empty(); }
    /// Returns the description of the step being waited for, or an empty array if finished. Used in failure messages.
    QByteArray waitsUntil() const { return m_steps.empty() ? QByteArray() : m_steps.front().what; }

    void goOn()
    {
        while (!m_steps.empty() && m_steps.front().holds()) {
            const auto act = std::move(m_steps.front().act);
            m_steps.pop_front();
            if (act)
                act();
        }
        if (isOver())
            pair.end(); // frees resources for the other scenarios
    }

    const char* name;
    Pager pager;
    ExplainedPair pair;
    /// The JSON output of `halab explain`, set by runScenarios().
    QJsonArray stories;

private:
    struct Step {
        const char* what;
        std::function<bool()> holds;
        std::function<void()> act;
    };

    std::deque<Step> m_steps;
};

/// Runs all scenarios concurrently until they finish or time out, and only then runs `halab explain` on their logs.
inline void play(const std::vector<std::unique_ptr<Scene>>& scenes, int milliseconds)
{
    eventually(
        [&] {
            for (const auto& scene : scenes)
                scene->goOn();
            return std::all_of(scenes.begin(), scenes.end(), [](const auto& scene) { return scene->isOver(); });
        },
        milliseconds);
    for (const auto& scene : scenes)
        scene->stories = scene->pair.stories();
}

/// What `halab explain` reports for one job: the distinct causes, sorted, and how many notifications were accepted or
/// have an uncertain outcome.
struct Told {
    QStringList causes;
    int accepted = 0, uncertain = 0;

    Told(const QJsonArray& stories, const QString& job)
    {
        QSet<QString> all;
        for (const auto& story : stories) {
            if (!story[u"group"].toString().contains("job=\"" + job + "\""))
                continue;
            for (const auto& explanation : story[u"explanations"].toArray())
                all.insert(explanation[u"cause"].toString());
            accepted += static_cast<int>(story[u"messages"].toArray().size());
            uncertain += story[u"uncertain"].toInt();
        }
        causes = all.values();
        causes.sort();
    }
};

} // namespace halab::test
