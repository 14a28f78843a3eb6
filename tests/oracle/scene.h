#pragma once

// A pair of Alertmanagers, its receiver, and what happens to them: steps that each wait until something is true. Many
// scenes play side by side.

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
    /// `configuration`: for the port of the receiver; the second one has a configuration of its own where `other` is
    /// one.
    using Configuration = std::function<QByteArray(int pager)>;

    Scene(const char* name, Mood mood, const Configuration& configuration, const Configuration& other = {})
        : name(name)
        , pager(std::move(mood))
        , pair(configuration(pager.port()), other ? other(pager.port()) : QByteArray())
    {
    }

    /// `what` completes "waits until …".
    Scene& when(const char* what, std::function<bool()> holds, std::function<void()> act = {})
    {
        m_steps.push_back({.what = what, .holds = std::move(holds), .act = std::move(act)});
        return *this;
    }
    /// Starts one Alertmanager after the other, and waits until both are a cluster.
    Scene& startCluster(std::function<void()> act)
    {
        pair.launch(0);
        when(
            "the first one runs", [this] { return ExplainedPair::isUp(pair[0]); }, [this] { pair.launch(1); });
        return when(
            "both are a cluster", [this] { return pair.isCluster(); }, std::move(act));
    }
    bool isOver() const { return m_steps.empty(); }
    /// What it waits for, for a failure's message.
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
            pair.end(); // those that are over leave the machine to the others
    }

    const char* name;
    Pager pager;
    ExplainedPair pair;
    QJsonArray stories;

private:
    struct Step {
        const char* what;
        std::function<bool()> holds;
        std::function<void()> act;
    };

    std::deque<Step> m_steps;
};

/// All at the same time, until each is over. Only then are their logs explained.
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

/// The causes in stories of a group's job, sorted and each once, and how many notifications they account for.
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
