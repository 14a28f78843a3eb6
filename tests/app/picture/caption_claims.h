#pragma once

// Judges the captions of the course by the nodes' own HTTP APIs and the trace, and looks for unfilled placeholders in
// the guide.

#include "base/json.h"
#include "exercise/snapshot.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/runner/runner.h"
#include "lab/session.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <functional>
#include <iterator>
#include <memory>
#include <utility>

namespace halab::test {

class CaptionClaims {
public:
    /// Returns what is false or unfilled in the lab's present texts. Lets a few milliseconds of lab time pass.
    QStringList findProblems(halab::lab::Session& session)
    {
        const auto guide = session.snapshot().guide;
        auto problems = findUnfilledTexts(guide);
        const auto caption = QString::fromStdString(guide.narration);
        if (isFalse(session, caption) && session.snapshot().guide.narration == guide.narration)
            problems << "false: " + caption;
        return problems;
    }

    /// Returns true if the nodes contradict `caption`. Lets a few milliseconds of lab time pass.
    bool isFalse(halab::lab::Session& session, const QString& caption)
    {
        if (caption.isEmpty())
            return false;
        m_session = &session;
        m_snapshot = session.snapshot();
        return std::ranges::any_of(claims(), [&](const Claim& claim) {
            const auto match = QRegularExpression(claim.pattern).match(caption);
            if (!match.hasMatch())
                return false;
            ++m_judgedCount;
            m_isUnanswered = false;
            return !claim.holds(match.captured(1).toStdString()) && !m_isUnanswered;
        });
    }

    /// Returns true if a claim applies to `caption`, which may still have its placeholders.
    bool canJudge(const QString& caption)
    {
        return std::ranges::any_of(
            claims(), [&](const Claim& claim) { return caption.contains(QRegularExpression(claim.pattern)); });
    }

    int judgedCount() const { return m_judgedCount; }

private:
    /// A statement of a caption. `holds` gets the text of the pattern's first group.
    struct Claim {
        QString pattern;
        std::function<bool(const std::string& subject)> holds;
    };

    static QStringList findUnfilledTexts(const halab::lab::GuideView& guide)
    {
        std::vector<std::string> texts{guide.narration, guide.finishText};
        texts.append_range(guide.warnings);
        if (guide.currentStep >= 0) {
            const auto& step = guide.steps[std::size_t(guide.currentStep)];
            texts.insert(texts.end(), {step.title, step.text, step.retryInstructions});
            for (const auto& check : step.checks)
                texts.insert(texts.end(), {check.title, check.text});
        }
        static const QRegularExpression unfilled("(^|[*“(]|[^:] )…|\\{\\{[a-z]");
        QStringList out;
        for (const auto& text : texts)
            if (QString::fromStdString(text).contains(unfilled))
                out << "unfilled: " + QString::fromStdString(text);
        return out;
    }

    json::Value ask(const std::string& node, const char* path)
    {
        http::Request request;
        request.path = path;
        const auto body = std::make_shared<std::optional<std::string>>();
        constexpr std::chrono::milliseconds timeout{20};
        m_session->request(node, request, timeout,
            [body](const Result<http::Response>& response) { *body = response ? response->body : ""; });
        m_session->world().runUntil([&] { return body->has_value(); }, 2 * timeout);
        auto parsed = json::parse(body->value_or(""));
        m_isUnanswered = m_isUnanswered || (!parsed && isUp(node)); // it is starting
        return parsed.value_or(json::Value());
    }

    bool isIn(const std::string& name, halab::lab::NodeState state) const
    {
        return std::ranges::find(m_snapshot.nodes, name, &halab::lab::NodeView::name)->state == state;
    }
    bool isUp(const std::string& name) const
    {
        using enum halab::lab::NodeState;
        return isIn(name, Running) || isIn(name, Settling) || isIn(name, Starting);
    }

    bool anyNode(halab::lab::NodeKind kind, const std::function<bool(const std::string&)>& holds) const
    {
        return std::ranges::any_of(
            m_snapshot.nodes, [&](const halab::lab::NodeView& node) { return node.kind == kind && holds(node.name); });
    }

    static int count(const json::Value& list, const std::function<bool(const json::Value&)>& matches)
    {
        int out = 0;
        for (std::size_t i = 0; i < list.size(); ++i)
            out += int(matches(list.at(i)));
        return out;
    }

    bool hasAlert(const std::string& prometheus, const std::string& state)
    {
        return count(ask(prometheus, "/api/v1/alerts")["data"]["alerts"],
                   [&](const json::Value& alert) { return alert["state"].text() == state; }) > 0;
    }
    bool hasSilence(const std::string& alertmanager, const std::string& state)
    {
        return count(ask(alertmanager, "/api/v2/silences"),
                   [&](const json::Value& silence) { return silence["status"]["state"].text() == state; }) > 0;
    }
    std::string lastStatusAt(const std::string& receiver)
    {
        const auto list = ask(receiver, "/api/notifications");
        return list.size() == 0 ? std::string() : list.at(list.size() - 1)["status"].text();
    }
    /// Returns true if the last notification gives each instance the status that `sentence` gives it.
    bool hasStatusesOfLastNotification(const QString& sentence)
    {
        static const QRegularExpression statement(R"(\(([^)]*)\) is (firing|resolved))");
        const auto list = ask(sentence.section(u' ', 0, 0).toStdString(), "/api/notifications");
        for (const auto& match : statement.globalMatch(sentence)) {
            for (const auto& instance : match.captured(1).split(", ")) {
                const auto hasStatus = [&](const json::Value& alert) {
                    return alert["labels"]["instance"].text() == instance.toStdString() &&
                        alert["status"].text() == match.captured(2).toStdString();
                };
                if (list.size() == 0 || count(list.at(list.size() - 1)["alerts"], hasStatus) == 0)
                    return false;
            }
        }
        return true;
    }
    std::size_t memberCount(const std::string& node) { return ask(node, "/api/v2/status")["cluster"]["peers"].size(); }

    /// Returns the latest event of this kind on `node`, or nullptr. An empty `node` stands for any.
    const Event* findLatest(const char* eventKind, const std::string& node = {}) const
    {
        return m_session->runner().evidence().events().last(
            eventKind, [&](const Event& event) { return node.empty() || event.node == node; });
    }

    /// Returns true if `node` has an event of `eventKind`, and none of `endKind` after it. An empty `node` stands for
    /// any.
    bool isCurrent(const char* eventKind, const char* endKind, const std::string& node = {}) const
    {
        const auto *event = findLatest(eventKind, node), *end = findLatest(endKind, node);
        return event && (!end || end->id < event->id);
    }

    /// Returns true if a notification of `sender` has arrived. An empty `instance` stands for any.
    bool hasNotified(const std::string& sender, const std::string& instance = {}) const
    {
        return m_session->runner().evidence().events().last(kind::notificationReceived, [&](const Event& event) {
            return event.fieldText("from") == sender && event.fieldText("instances").contains(instance);
        }) != nullptr;
    }

    /// Returns a claim that such an event has happened, on the node in the pattern's group if it has one.
    Claim claimEvent(const char* pattern, const char* eventKind, const char* field = "", const char* value = "") const
    {
        return {pattern, [=, this](const std::string& node) {
                    return m_session->runner().evidence().events().last(eventKind, [&](const Event& event) {
                        return (node.empty() || event.node == node) && event.fieldText(field) == value;
                    }) != nullptr;
                }};
    }

    /// Returns the claims about what has happened, which no API reports.
    std::vector<Claim> traceClaims() const
    {
        using Name = const std::string&;
        return {
            claimEvent("^(?:The server|(\\S+)) has read its configuration", kind::configReloaded, "ok", "true"),
            claimEvent("^The flag is saved", kind::flagsChanged),
            claimEvent("^(\\S+) has received an alert from prometheus-1", kind::alertReceived, "from", "prometheus-1"),
            claimEvent("^(\\S+) has received an alert from prometheus-2", kind::alertReceived, "from", "prometheus-2"),
            {"^(\\S+) received the alert",
                [this](Name node) {
                    const auto* newest = findLatest(kind::alertReceived);
                    const auto* own = findLatest(kind::alertReceived, node);
                    return own && own->fieldText("fingerprint") == newest->fieldText("fingerprint");
                }},
            claimEvent("because this number was too small", kind::alertFiring, "alertname", "ClusterTooSmall"),
            {"^The budget forbids this eviction",
                [this](Name) {
                    const auto* refusal = findLatest(kind::evictionRefused);
                    return refusal && isCurrent(kind::evictionRefused, kind::podEvicted, refusal->node);
                }},
            {"^The container has ended again",
                [this](Name) {
                    const auto* backOff = findLatest(kind::containerBackOff);
                    return backOff && backOff->fieldNumber("wait") > 0 && !isUp(backOff->node);
                }},
            {"^Kubernetes replaces (\\S+) first",
                [this](Name node) {
                    const auto* latest = findLatest(kind::podReplaced);
                    return latest && latest->node == node;
                }},
            {"^(\\S+) refused the new file",
                [this](Name node) {
                    const auto* reload = findLatest(kind::configReloaded, node);
                    return reload && !reload->fieldBool("ok") && isUp(node);
                }},
            {"^A kill is a crash",
                [this](Name) {
                    const auto *kill = findLatest(kind::nodeKilled), *wipe = findLatest(kind::nodeWiped);
                    return kill && !(wipe && wipe->field("no_volume"));
                }},
            {"^Before it ends, Prometheus tries",
                [this](Name) {
                    return !isUp("store") && anyNode(halab::lab::NodeKind::Prometheus, [&](Name node) {
                        return isCurrent(kind::nodeStopping, kind::nodeStopped, node);
                    });
                }},
            {"^(\\S+) continues where it stopped",
                [this](Name node) {
                    return isCurrent(kind::nodeResumed, kind::nflogMerged, node) &&
                        hasNotified("alertmanager-2", "app-3");
                }},
            {"^(\\S+) has found no entry in the notification log",
                [this](Name node) {
                    return findLatest(kind::notificationFailed, node) && !findLatest(kind::nflogMerged, node) &&
                        findLatest(kind::notificationFailed, "alertmanager-1");
                }},
            {"^(\\S+) has notified the webhook\\.", [this](Name node) { return hasNotified(node); }},
            {"^Both Alertmanagers have notified the webhook about (\\S+)\\.",
                [this](Name app) { return hasNotified("alertmanager-1", app) && hasNotified("alertmanager-2", app); }},
            {"^Alertmanager has put the alert into a new group\\. It waits (\\d*)",
                [this](Name wait) {
                    const auto* group = findLatest(kind::groupCreated);
                    return group && group->fieldText("group_wait") == wait && !group->field("start_delay");
                }},
            {"^(\\S+) (?:loads the samples that it had stored|started with its silences)",
                [this](Name node) { return !findLatest(kind::nodeWiped, node); }},
            {"^The load balancer has passed the alert to one",
                [this](Name) {
                    return !findLatest(kind::alertReceived, "alertmanager-1") ||
                        !findLatest(kind::alertReceived, "alertmanager-2");
                }},
        };
    }

    std::vector<Claim> claims()
    {
        auto out = stateClaims();
        std::ranges::move(traceClaims(), std::back_inserter(out));
        return out;
    }

    std::vector<Claim> stateClaims()
    {
        using enum halab::lab::NodeKind;
        using enum halab::lab::NodeState;
        using Name = const std::string&;
        return {
            // The captions that follow a presenter's own fault.
            {"is pending on (\\S+)\\.$", [this](Name node) { return hasAlert(node, "pending"); }},
            {"is firing on (\\S+)\\.$", [this](Name node) { return hasAlert(node, "firing"); }},
            {"has notified (\\S+) that .+ is firing", [this](Name node) { return lastStatusAt(node) == "firing"; }},
            {"has notified (\\S+) that (?!.* is firing).+ is resolved",
                [this](Name node) { return lastStatusAt(node) == "resolved"; }},
            {"has notified (\\S+ that .+)",
                [this](Name sentence) { return hasStatusesOfLastNotification(QString::fromStdString(sentence)); }},
            {"^(\\S+) does not repeat the notification", [this](Name node) { return isUp(node); }},
            {"^A silence has kept (\\S+) from", [this](Name node) { return hasSilence(node, "active"); }},
            {"^(\\S+) has received a silence by gossip", [this](Name node) { return hasSilence(node, "active"); }},
            {"^(\\S+) has found its peer", [this](Name node) { return memberCount(node) > 1; }},
            {"^(\\S+) (?:has given up on its peer \\S|knows that its peer)",
                [this](Name node) {
                    return std::cmp_less(memberCount(node),
                        std::ranges::count(m_snapshot.nodes, Alertmanager, &halab::lab::NodeView::kind));
                }},
            {"^We killed (\\S+)\\.$", [this](Name node) { return isIn(node, Killed); }},
            {"^We paused (\\S+)\\.$", [this](Name node) { return isIn(node, Paused); }},
            // The lab's own.
            {"^The alert is (pending|firing)",
                [this](Name state) { return anyNode(Prometheus, [&](Name node) { return hasAlert(node, state); }); }},
            {"It has not sent an alert yet",
                [this](Name) { return !anyNode(Prometheus, [&](Name node) { return hasAlert(node, "firing"); }); }},
            {"(\\S+) still reports that it is down", [this](Name node) { return hasAlert(node, "firing"); }},
            {"(\\S+) (?:has the silence now|still has the silence)",
                [this](Name node) { return hasSilence(node, "active"); }},
            {"(\\S+) knows that the silence has expired", [this](Name node) { return hasSilence(node, "expired"); }},
            {"are one cluster now|have found each other again|still believes that its peer is there",
                [this](Name) { return !anyNode(Alertmanager, [&](Name node) { return memberCount(node) < 2; }); }},
            {"An Alertmanager has given up on its peer",
                [this](Name) { return anyNode(Alertmanager, [&](Name node) { return memberCount(node) == 1; }); }},
            {"so they stay in one cluster", [this](Name) { return memberCount("alertmanager-2") > 1; }},
            {"(\\S+) is frozen", [this](Name node) { return isIn(node, Paused); }},
            {"(\\S+-\\d) has crashed", [this](Name node) { return isIn(node, Killed); }},
            {"(\\S+) (?:is ready again|has started again|sends nothing|uses the new file|starts to wait|will try "
             "again)",
                [this](Name node) { return isUp(node); }},
            {"the (app) is still down", [this](Name node) { return !isUp(node); }},
            {"All four programs (?:still answer|are running)",
                [this](Name) {
                    const auto isDown = [&](Name node) { return !isUp(node); };
                    return !anyNode(Prometheus, isDown) && !anyNode(Alertmanager, isDown);
                }},
            {"^The webhook (?:learns that the alert is over|has received “resolved”)|believes the latest report",
                [this](Name) { return lastStatusAt("webhook") == "resolved"; }},
            {"^(?:A heartbeat|The first notification) has arrived",
                [this](Name) { return lastStatusAt("webhook") == "firing"; }},
            {"gets all silences from (\\S+)\\.", [this](Name node) { return hasSilence(node, "active"); }},
            {"^(\\S+) received the alert, but its silence", [this](Name node) { return hasSilence(node, "active"); }},
            {"^(\\S+) joined the cluster", [this](Name node) { return memberCount(node) > 1; }},
            {"^(\\S+) has noticed that \\S+ does not answer", [this](Name node) { return memberCount(node) == 1; }},
            {"(\\S+) moves to position 0 at once", [this](Name node) { return memberCount(node) == 1; }},
            {"^(\\S+) left the cluster properly", [this](Name node) { return !isUp(node); }},
            {"(\\S+)\\. Nobody answers there", [this](Name node) { return !isUp(node); }},
            {"^The first alert arrives at (\\S+)\\.",
                [this](Name node) {
                    return findLatest(kind::alertReceived, node) && isUp("webhook") &&
                        ask(node, "/api/v2/status")["cluster"]["status"].text() == "ready";
                }},
            {"^(\\S+) has received the silence from its peer",
                [this](Name node) {
                    return findLatest(kind::silenceMerged, node) &&
                        (hasSilence(node, "active") || hasSilence(node, "expired"));
                }},
            {"^(\\S+) records that the app is down",
                [this](Name node) {
                    return count(ask(node, "/api/v1/targets")["data"]["activeTargets"],
                               [](const json::Value& target) { return target["health"].text() == "down"; }) > 0;
                }},
            {"because this number was too small",
                [this](Name) { return anyNode(Alertmanager, [&](Name node) { return memberCount(node) < 2; }); }},
            {"^(\\S+) has read its configuration\\. It now sends", [this](Name node) { return isUp(node); }},
            {"It stays Pending",
                [this](Name) {
                    return std::ranges::any_of(m_snapshot.nodes,
                        [](const halab::lab::NodeView& node) { return node.pod && node.pod->status == "Pending"; });
                }},
        };
    }

    halab::lab::Session* m_session = nullptr;
    halab::lab::Snapshot m_snapshot;
    bool m_isUnanswered = false; ///< A running node has not answered, so the claim cannot be judged.
    int m_judgedCount = 0;
};

} // namespace halab::test
