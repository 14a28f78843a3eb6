#pragma once

// Judges the captions of the course by the nodes' own HTTP APIs, and looks for unfilled placeholders in the guide.

#include "base/json.h"
#include "exercise/snapshot.h"
#include "lab/session.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>

namespace halab::test {

class CaptionClaims {
public:
    /// Returns what is false or unfilled in the lab's present texts. Lets a few milliseconds of lab time pass.
    QStringList findProblems(lab::Session& session)
    {
        const auto guide = session.snapshot().guide;
        auto problems = findUnfilledTexts(guide);
        const auto caption = QString::fromStdString(guide.narration);
        if (isFalse(session, caption) && session.snapshot().guide.narration == guide.narration)
            problems << "false: " + caption;
        return problems;
    }

    /// Returns true if the nodes contradict `caption`. Lets a few milliseconds of lab time pass.
    bool isFalse(lab::Session& session, const QString& caption)
    {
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

    int judgedCount() const { return m_judgedCount; }

private:
    /// A statement about the present. `holds` gets the text of the pattern's first group.
    struct Claim {
        QString pattern;
        std::function<bool(const std::string& subject)> holds;
    };

    static QStringList findUnfilledTexts(const lab::GuideView& guide)
    {
        std::vector<std::string> texts{guide.narration, guide.finishText};
        texts.insert(texts.end(), guide.warnings.begin(), guide.warnings.end());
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

    bool isIn(const std::string& name, lab::NodeState state) const
    {
        return std::ranges::find(m_snapshot.nodes, name, &lab::NodeView::name)->state == state;
    }
    bool isUp(const std::string& name) const
    {
        using enum lab::NodeState;
        return isIn(name, Running) || isIn(name, Settling) || isIn(name, Starting);
    }

    bool anyNode(lab::NodeKind kind, const std::function<bool(const std::string&)>& holds) const
    {
        return std::ranges::any_of(
            m_snapshot.nodes, [&](const lab::NodeView& node) { return node.kind == kind && holds(node.name); });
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
    std::size_t memberCount(const std::string& node) { return ask(node, "/api/v2/status")["cluster"]["peers"].size(); }

    std::vector<Claim> claims()
    {
        using enum lab::NodeKind;
        using enum lab::NodeState;
        using Name = const std::string&;
        return {
            // The captions that follow a presenter's own fault.
            {"is pending on (\\S+)\\.$", [this](Name node) { return hasAlert(node, "pending"); }},
            {"is firing on (\\S+)\\.$", [this](Name node) { return hasAlert(node, "firing"); }},
            {"has notified (\\S+) that \\S+ is firing", [this](Name node) { return lastStatusAt(node) == "firing"; }},
            {"has notified (\\S+) that \\S+ is resolved",
                [this](Name node) { return lastStatusAt(node) == "resolved"; }},
            {"^(\\S+) does not repeat the notification", [this](Name node) { return isUp(node); }},
            {"^A silence has kept (\\S+) from", [this](Name node) { return hasSilence(node, "active"); }},
            {"^(\\S+) has received a silence by gossip", [this](Name node) { return hasSilence(node, "active"); }},
            {"^(\\S+) has found its peer", [this](Name node) { return memberCount(node) > 1; }},
            {"^(\\S+) (?:has given up on its peer \\S|knows that its peer)",
                [this](Name node) {
                    return std::cmp_less(
                        memberCount(node), std::ranges::count(m_snapshot.nodes, Alertmanager, &lab::NodeView::kind));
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
            {"It stays Pending",
                [this](Name) {
                    return std::ranges::any_of(m_snapshot.nodes,
                        [](const lab::NodeView& node) { return node.pod && node.pod->status == "Pending"; });
                }},
        };
    }

    lab::Session* m_session = nullptr;
    lab::Snapshot m_snapshot;
    bool m_isUnanswered = false; ///< A running node has not answered, so the claim cannot be judged.
    int m_judgedCount = 0;
};

} // namespace halab::test
