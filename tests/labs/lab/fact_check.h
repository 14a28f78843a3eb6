#pragma once

// Verifies the statements of node cards, the guide and the “Why?” page against the trace. Claims are extracted from the
// English text with regular expressions.

#include "exercise/question.h"
#include "exercise/snapshot.h"
#include "explain/history/trace.h"
#include "explain/story.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "trace_reader.h"

#include <QRegularExpression>

#include <cmath>

namespace halab::test::lab {

class FactCheck {
public:
    /// The number of checked claims in each category.
    using ClaimCounts = std::map<std::string, int>;

    FactCheck(halab::lab::Session& session, const TraceReader& trace, ClaimCounts& claimCounts)
        : m_session(session)
        , m_trace(trace)
        , m_claimCounts(claimCounts)
        , m_labYaml(*yaml::load(session.exercise().text, "lab.yaml"))
    {
    }

    /// Returns the claims that the trace has contradicted so far.
    const std::set<std::string>& contradictions() const { return m_contradictions; }

    /// Verifies the current node cards, links and guide against the trace. The views lag behind the trace, so this does
    /// nothing for 250 ms after a notification, a node state change or a link change.
    void verifyCurrentViews()
    {
        // The views lag behind: checks are re-evaluated 10 ms after an event, and the cards poll the nodes.
        constexpr Duration settleTime = std::chrono::milliseconds{250};
        const auto isRecent = [&](const Event& event) { return m_session.world().now() - event.at < settleTime; };
        if (m_trace.findLast({kind::notificationReceived, kind::notificationSent, kind::nodeStarted, kind::nodeStopped,
                                 kind::nodeKilled, kind::nodePaused, kind::nodeResumed, kind::linkChanged},
                {}, isRecent))
            return;
        m_snapshot = m_session.snapshot();
        for (const auto& node : m_snapshot.nodes)
            verifyCard(node);
        for (const auto& link : m_snapshot.links)
            recordClaim(m_snapshot.hasHiddenFaults ||
                    link.cut ==
                        (m_trace.isLinkCut(link.from, link.to) ||
                            (link.layer == halab::lab::LinkLayer::Alert &&
                                m_trace.isPortBlocked(link.from, link.to, 9093)) ||
                            (link.layer != halab::lab::LinkLayer::Gossip && m_trace.isLinkCut(link.to, link.from))),
                "link", link.from + " to " + link.to);
        for (const auto& obstacle : m_snapshot.guide.obstacles)
            verifySentence(obstacle.text);
        for (const auto& warning : m_snapshot.guide.warnings)
            verifySentence(warning);
        for (const auto& stepView : m_snapshot.guide.steps)
            verifyStep(stepView);
    }

    /// Verifies that the “Why?” page lists exactly the notifications received so far. Also verifies each explanation
    /// that compares two notifications.
    void verifyWhyPage()
    {
        const auto report = explain::explain(explain::readTrace(m_trace.events()));
        std::multiset<std::pair<Time, std::string>> reported, arrivals;
        for (const auto& story : report.stories) {
            for (const auto& message : story.notifications)
                reported.emplace(message.at, message.member);
            for (const auto& explanation : story.explanations)
                if (explanation.notifications.size() == 2)
                    verifyExplanation(explanation);
        }
        for (const auto* event : m_trace.findAll(kind::notificationReceived, [](const Event&) { return true; }))
            arrivals.emplace(event->at, event->fieldText("from"));
        recordClaim(reported == arrivals, "why: count",
            std::to_string(reported.size()) + " of " + std::to_string(arrivals.size()));
    }

private:
    /// Returns whether a claim is true, given the capture groups of its pattern.
    using ClaimPredicate = std::function<bool(const std::vector<std::string>&)>;

    /// Counts a claim in `category`. If `holds` is false, also records `text` as a contradiction.
    void recordClaim(bool holds, const std::string& category, const std::string& text)
    {
        ++m_claimCounts[category];
        if (!holds)
            m_contradictions.insert(category + ": " + text);
    }

    /// Verifies each match of `pattern` in `text`. An "@" in the pattern captures a node name.
    void verifyClaims(
        const std::string& text, const char* category, const std::string& pattern, const ClaimPredicate& holds)
    {
        auto& expression = m_regexCache[pattern];
        if (expression.pattern().isEmpty()) {
            QStringList names;
            for (const auto& node : m_session.exercise().nodes)
                names << QRegularExpression::escape(QString::fromStdString(node.name));
            expression.setPattern(
                QString::fromStdString(pattern).replace(u'@', u'(' + names.join(u'|') + ")(?![-\\w])"));
        }
        for (auto matches = expression.globalMatch(QString::fromStdString(text)); matches.hasNext();) {
            std::vector<std::string> captures;
            for (const auto& part : matches.next().capturedTexts())
                captures.push_back(part.toStdString());
            recordClaim(holds(captures), category, "“" + captures.front() + "” in “" + text + "”");
        }
    }

    static double leadingNumber(const std::string& text)
    {
        return QString::fromStdString(text).section(u' ', 0, 0).toDouble();
    }
    /// Returns whether a text such as "89 ms", "7.5 s" or "10 min 20 s" equals `time` after rounding.
    static bool textMatchesDuration(const std::string& text, Duration time)
    {
        if (const auto minutes = text.find(" min "); minutes != std::string::npos)
            return std::abs(leadingNumber(text) * 60 + leadingNumber(text.substr(minutes + 5)) - seconds(time)) < 0.51;
        return text.ends_with("ms") ? std::abs(leadingNumber(text) - seconds(time) * 1000) < 0.51
                                    : std::abs(leadingNumber(text) - seconds(time)) < 0.051;
    }

    void verifyCard(const halab::lab::NodeView& node)
    {
        const auto& name = node.name;
        const auto shown = std::string(nodeStateName(node.state));
        const auto state = m_trace.stateOf(name);
        recordClaim((shown == "starting" || shown == "settling" ? "running" : shown) == state, "card: state",
            name + " " + shown + ", not " + state);
        verifyClaims(
            node.stateText, "card: time", R"(^(\w+) by (you|the lab), (\d+):(\d+))", [&](const auto& captures) {
                const auto* event = m_trace.lastLifecycleEvent(name);
                return event && (event->fieldText("by") == "student") == (captures[2] == "you") &&
                    int(seconds(event->at - m_snapshot.startedAt)) ==
                    int(leadingNumber(captures[3]) * 60 + leadingNumber(captures[4]));
            });
        const auto isAtNode = [&](const Event& event) { return event.node == name; };
        verifyClaims(node.badge, "card: count", R"(^(sent|received) (\d+))", [&](const auto& captures) {
            const auto* eventKind = captures[1] == "sent" ? kind::notificationSent : kind::notificationReceived;
            return std::to_string(m_trace.findAll(eventKind, isAtNode).size()) == captures[2];
        });
        verifyClaims(node.badge, "card: cause", "^(stays quiet|silenced)", [&](const auto& captures) {
            if (captures[1] == "silenced") // a silence applies at once, without a flush
                return m_trace.findLast({kind::silenceCreated, kind::silenceMerged}, name);
            return m_trace.findLast({kind::decision}, name, [&](const Event& event) {
                return event.id > m_trace.lastStartId(name) &&
                    (event.reason == reason::deduplicated || event.reason == reason::alreadyNotified);
            });
        });
        verifyClaims(node.badge, "card: wait", R"(^waits ([\d.]+) s, ([\d.]+) left)", [&](const auto& captures) {
            return m_trace.findLast({kind::notifyWait}, name, [&](const Event& event) {
                const double wait = event.fieldNumber("wait"), left = wait - seconds(m_snapshot.now - event.at);
                return std::abs(wait - leadingNumber(captures[1])) < 0.51 &&
                    std::abs(left - leadingNumber(captures[2])) < 0.51;
            });
        });
        if (node.kind == halab::lab::NodeKind::Prometheus && node.state == halab::lab::NodeState::Running)
            verifyPrometheusCard(node);
    }

    /// Verifies the number of firing alerts on a Prometheus card. Skipped for one second after an alert change or a
    /// start. Also skipped once the configuration has changed, because the trace does not record which alerts a reload
    /// removed.
    void verifyPrometheusCard(const halab::lab::NodeView& node)
    {
        const auto* change = m_trace.findLast({kind::alertFiring, kind::alertResolved, kind::nodeStarted}, node.name);
        if (m_snapshot.now - change->at < std::chrono::seconds{1} || m_trace.findLast({kind::configChanged}, node.name))
            return;
        const int firing = m_trace.countActive(node.name, "fingerprint", kind::alertFiring, kind::alertResolved);
        recordClaim(node.alertsFiring == firing, "card: alerts",
            node.name + " " + std::to_string(node.alertsFiring) + ", not " + std::to_string(firing));
    }

    int alertmanagersRunning() const
    {
        return int(std::ranges::count_if(m_session.exercise().nodes, [&](const auto& node) {
            return node.kind == halab::lab::NodeKind::Alertmanager && m_trace.stateOf(node.name) == "running";
        }));
    }

    /// Verifies the claims in `text` about the current state of nodes, links, configuration and silences.
    void verifySentence(const std::string& text)
    {
        const std::string clauseStart = "(?:^|[.:] |, (?:and|but|so) )";
        verifyClaims(text, "guide: node",
            clauseStart + "@ (?:is|was) (?:still )?(not )?(stopped|running|paused|killed)\\b(?! and)",
            [&](const auto& captures) {
                const auto state =
                    m_trace.stateOf(captures[1]) == "stopping" ? "running" : m_trace.stateOf(captures[1]);
                const bool isPast = captures[0].contains(" was ") && captures[3] != "killed";
                return isPast ||
                    (state == captures[3] || (captures[3] == "stopped" && state == "killed")) == captures[2].empty();
            });
        verifyClaims(text, "guide: node", "(No|Both) Alertmanagers? (?:is|are) (?:still )?running",
            [&](const auto& captures) { return alertmanagersRunning() == (captures[1] == "No" ? 0 : 2); });
        verifyClaims(text, "guide: node", "You (stopped|killed|paused|started) @", [&](const auto& captures) {
            return m_trace.findLast(
                {"node." + captures[1], captures[1] == "stopped" ? kind::nodeKilled : ""}, captures[2]);
        });
        verifyClaims(text, "guide: cause", "@ did not start",
            [&](const auto& captures) { return m_trace.stateOf(captures[1]) == "failed"; });
        verifyClaims(text, "guide: cause", "link between @ and @ is cut", [&](const auto& captures) {
            return m_trace.isLinkCut(captures[1], captures[2]) || m_trace.isLinkCut(captures[2], captures[1]);
        });
        verifyClaims(text, "guide: cause", "@ could not load the file", [&](const auto& captures) {
            const auto* reload = m_trace.findLast({kind::configReloaded}, captures[1]);
            return reload && !reload->fieldBool("ok");
        });
        verifyClaims(text, "guide: cause", "@ still runs with its old flags", [&](const auto& captures) {
            const auto* change = m_trace.findLast({kind::flagsChanged}, captures[1]);
            return change && change->id > m_trace.lastStartId(captures[1]);
        });
        verifyClaims(text, "guide: cause", "The silence (.+) keeps @ from notifying", [&](const auto& captures) {
            const auto* silence =
                m_trace.findLast({kind::silenceCreated}, {}, TraceReader::fieldEquals("matchers", captures[1]));
            return silence &&
                !m_trace.findLast(
                    {kind::silenceExpired}, {}, TraceReader::fieldEquals("id", silence->fieldText("id"))) &&
                m_trace.findLast(
                    {kind::decision}, captures[2], [](const Event& event) { return event.reason == reason::silenced; });
        });
    }

    /// Returns the `notification:` entry of a check in lab.yaml, or nullptr if it has another predicate.
    const yaml::Node* notificationPredicateOf(const std::string& checkId) const
    {
        for (const auto& stepNode : m_labYaml.find("steps")->items)
            for (const auto& entry : stepNode.find("checks")->items)
                if (entry.find("id")->scalar == checkId)
                    return entry.find("notification");
        return nullptr;
    }

    /// Returns `text` with a role name or a leading {{variable}} replaced by its value.
    std::string resolvePlaceholder(const std::string& text) const
    {
        if (!text.starts_with("{{"))
            return m_session.runner().role(text).value_or(text);
        const auto& exercise = m_session.exercise();
        auto name = text.substr(2, text.find("}}") - 2);
        const bool isWeb = name.ends_with(".web");
        name = name.substr(0, name.rfind(".web"));
        const auto variable = exercise.variable(name, m_snapshot.seed);
        const auto value = variable.empty() ? m_session.runner().role(name).value_or(name) : variable;
        const auto* node = exercise.node(value);
        return value + (isWeb && node ? ":" + std::to_string(node->webPort) : "") + text.substr(text.find("}}") + 2);
    }

    /// Returns the notifications that match the check's predicate and arrived since the check started. If the check has
    /// passed, notifications after its time window are omitted.
    std::vector<const Event*> notificationsForCheck(const halab::lab::Judge& judge) const
    {
        const auto& time = judge.check().temporal;
        const bool skipsAnchor = time.kind == halab::lab::Temporal::Kind::Never || time.from > time.tolerance;
        auto out = m_trace.matchingNotifications(*notificationPredicateOf(judge.check().id),
            judge.anchor().event + (skipsAnchor ? 1 : 0),
            [this](const std::string& text) { return resolvePlaceholder(text); });
        if (judge.verdict() == halab::lab::ExerciseVerdict::Pass && time.to > Duration::zero())
            std::erase_if(
                out, [&](const Event* event) { return event->at > judge.anchor().at + time.to + time.tolerance; });
        return out;
    }

    /// Recovers the placeholder values from a rendered text. For example, "2 arrived" and the template "{{count}}
    /// arrived" give {"count": "2"}. Returns an empty map if `text` does not match the template.
    static std::map<std::string, std::string> extractPlaceholderValues(
        const std::string& text, const std::string& textTemplate)
    {
        static const QRegularExpression placeholder(QStringLiteral(R"(\{\{(.*?)\}\})"));
        const auto pattern = QString::fromStdString(textTemplate);
        auto pieces = pattern.split(placeholder);
        for (auto& piece : pieces)
            piece = QRegularExpression::escape(piece);
        const auto found =
            QRegularExpression(u'^' + pieces.join(QStringLiteral("(.+?)")) + u'$').match(QString::fromStdString(text));
        std::map<std::string, std::string> out;
        int index = 0;
        for (auto matches = placeholder.globalMatch(pattern); found.hasMatch() && matches.hasNext();)
            out[matches.next().captured(1).toStdString()] = found.captured(++index).toStdString();
        return out;
    }

    void verifyNotificationCheck(const halab::lab::CheckView& check, const halab::lab::Judge& judge)
    {
        const auto arrivals = notificationsForCheck(judge);
        const auto& text = check.text;
        const auto since = [&](const Event* event) { return event->at - judge.anchor().at; };
        auto values = extractPlaceholderValues(text, judge.check().pass);
        for (const auto& entry : judge.check().feedback)
            values.merge(extractPlaceholderValues(text, entry.say));
        const auto description = text + " (the trace has " + std::to_string(arrivals.size()) + ")";
        if (values.contains("count"))
            recordClaim(values["count"] == std::to_string(arrivals.size()), "guide: count", description);
        if (values.contains("elapsed") && check.verdict == halab::lab::ExerciseVerdict::Pass &&
            !check.mustHoldThroughout)
            recordClaim(!arrivals.empty() && textMatchesDuration(values["elapsed"], since(arrivals.front())),
                "guide: time", description);
        if (values.contains("apart"))
            recordClaim(
                !arrivals.empty() && textMatchesDuration(values["apart"], arrivals.back()->at - arrivals.front()->at),
                "guide: time", description);
        if (values.contains("from"))
            recordClaim(
                !arrivals.empty() && values["from"] == arrivals.front()->fieldText("from"), "guide: node", description);
        verifyClaims(text, "guide: count", R"(^(\d+) so far)",
            [&](const auto& captures) { return captures[1] == std::to_string(arrivals.size()); });
        verifyClaims(text, "guide: time", R"(too (?:early|late), after (.+?s)\. )", [&](const auto& captures) {
            return std::ranges::any_of(
                arrivals, [&](const Event* event) { return textMatchesDuration(captures[1], since(event)); });
        });
        if (check.verdict == halab::lab::ExerciseVerdict::Fail && !check.mustHoldThroughout)
            verifyClaims(text, "guide: count",
                R"(^(?:No [^.]*(?:arrived|came)|[^.]* (?:received|sent) no )(?![^.]*in time))",
                [&](const auto& /*captures*/) { return arrivals.empty(); });
        Duration total{};
        for (const auto& part : check.latencyParts)
            total += part.duration;
        if (!check.latencyParts.empty())
            recordClaim(!arrivals.empty() && std::abs(seconds(total - since(arrivals.front()))) < 0.051, "guide: sum",
                check.id);
    }

    void verifyStep(const halab::lab::StepView& view)
    {
        using halab::lab::StepState;
        if (view.state != StepState::Current && view.state != StepState::Passed)
            return;
        for (const auto& check : view.checks) {
            // The text of a passed check describes the moment when it passed, so it is verified only once.
            const bool hasPassed = check.verdict == halab::lab::ExerciseVerdict::Pass;
            if (hasPassed && !m_verifiedTexts.insert(check.id + check.text).second)
                continue;
            recordClaim(!check.text.contains("{{") && !check.text.contains(" … ") && !check.text.starts_with("…"),
                "guide: whole", check.text);
            if (!hasPassed && check.questions.empty())
                verifySentence(check.text);
            if (const auto* judge = m_session.runner().judge(check.id);
                notificationPredicateOf(check.id) && judge->anchor().set)
                verifyNotificationCheck(check, *judge);
        }
        for (const auto& question : view.predictions)
            if (m_verifiedTexts.insert(question.id + question.actualAnswer + question.explanation).second)
                verifyPrediction(question);
    }

    void verifyPrediction(const halab::lab::GuideQuestionView& view)
    {
        using Kind = halab::lab::PredictionOutcome::Kind;
        const auto& truth = m_session.exercise().question(view.id)->outcome;
        std::vector<const Event*> arrivals;
        for (const auto& id : truth.checks) {
            if (!notificationPredicateOf(id))
                return;
            const auto* judge = m_session.runner().judge(id);
            auto checkArrivals = notificationsForCheck(*judge);
            checkArrivals.resize(judge->check().temporal.kind == halab::lab::Temporal::Kind::Count
                    ? checkArrivals.size()
                    : std::min<std::size_t>(1, checkArrivals.size()));
            arrivals.append_range(checkArrivals);
        }
        std::ranges::sort(arrivals, {}, &Event::id);
        const auto description = view.prompt + " " + view.actualAnswer;
        const auto begin = m_session.runner().judge(truth.checks.front())->anchor().at;
        if (truth.kind == Kind::Count)
            recordClaim(view.actualAnswer == std::to_string(arrivals.size()), "prediction", description);
        else if (truth.kind != Kind::Choice)
            recordClaim(!arrivals.empty() &&
                    textMatchesDuration(view.actualAnswer,
                        truth.kind == Kind::Time ? arrivals.front()->at - begin
                                                 : arrivals.back()->at - arrivals.front()->at),
                "prediction", description);
        verifyClaims(view.explanation, "prediction: cause", "@ found no entry from @(.*)", [&](const auto& captures) {
            return arrivals.size() == 2 && arrivals[0]->fieldText("from") == captures[2] &&
                arrivals[1]->fieldText("from") == captures[1] && !m_trace.hadNflogEntry(*arrivals[0], *arrivals[1]) &&
                (!captures[3].contains("was cut") || m_trace.isLinkCut(captures[2], captures[1], arrivals[1]->id));
        });
        verifyClaims(view.explanation, "prediction: cause", "@ found this notification", [&](const auto& captures) {
            return m_trace.findLast(
                {kind::nflogMerged}, captures[1], [&](const Event& event) { return event.id > arrivals.at(0)->id; });
        });
    }

    const Event* findArrivalEvent(const explain::SentNotification& message) const
    {
        return m_trace.findLast({kind::notificationReceived}, {}, [&](const Event& event) {
            return event.at == message.deliveryTime() && event.fieldText("from") == message.member &&
                event.fieldText("group") == message.sent->target.group;
        });
    }

    bool confirmsCause(const std::string& cause, const Event& first, const Event& second) const
    {
        const auto differs = [&](const char* field) { return first.fieldText(field) != second.fieldText(field); };
        const auto sender = second.fieldText("from");
        const auto happened = [&](const std::set<std::string_view>& kinds, const std::string& node, EventId from) {
            return m_trace.findLast(kinds, node,
                       [&](const Event& event) { return event.id > from && event.id < second.id; }) != nullptr;
        };
        if (cause == "not-connected" || cause == "gossip-lost" || cause == "short-turn" || cause == "udp-blocked")
            return differs("from") && !differs("group") && !m_trace.hadNflogEntry(first, second);
        if (cause == "slept")
            return differs("from") &&
                (happened({kind::nodePaused}, sender, 0) || happened({kind::nodePaused}, first.fieldText("from"), 0));
        if (cause == "forgotten")
            return happened({kind::nodeStarted}, sender, first.id);
        // Within one group, the receiver got either both alerts in one notification, or different labels in two.
        if (cause == "two-alerts" && (first.id == second.id ? first.fieldInteger("firing") > 1 : differs("labels")))
            return true;
        if (cause == "two-configurations" || cause == "regrouped" || cause == "two-routes" || cause == "two-alerts")
            return differs("group") || differs("receiver") || (cause == "two-alerts" && differs("firing"));
        if (cause == "servers-disagree" || cause == "ran-out" || cause == "resolved-missed" || cause == "overtaken")
            return differs("status") || differs("firing");
        if (cause == "reminder")
            return second.fieldText("status") == "firing" && !differs("group");
        return true;
    }

    /// Returns whether a duration quoted in an explanation occurs in the trace, within 51 ms. The duration may be a
    /// peer wait in the group of `first` or `second`. It may also be the gap between any two events that concern those
    /// groups, cluster membership or received alerts.
    bool isObservedInterval(const std::string& secondsText, const Event& first, const Event& second) const
    {
        std::set<Time> times;
        for (const auto& event : m_trace.events()) {
            const auto group = event.fieldText("group");
            const bool isOfGroup = group == first.fieldText("group") || group == second.fieldText("group");
            if (isOfGroup || event.kind.starts_with("member.") || event.kind == kind::alertReceived)
                times.insert(event.at);
            if (isOfGroup && event.kind == kind::notifyWait &&
                std::abs(event.fieldNumber("wait") - leadingNumber(secondsText)) < 0.051)
                return true;
        }
        const auto distance = std::chrono::milliseconds{std::llround(leadingNumber(secondsText) * 1000)},
                   tolerance = std::chrono::milliseconds{51};
        return std::ranges::any_of(times, [&](Time from) {
            const auto until = times.lower_bound(from + distance - tolerance);
            return until != times.end() && *until <= from + distance + tolerance;
        });
    }

    void verifyExplanation(const explain::NotificationExplanation& explanation)
    {
        const auto diagnosisText = explanation.diagnosis.summary + " " + explanation.diagnosis.details;
        const auto *first = findArrivalEvent(*explanation.notifications.front().notification),
                   *second = findArrivalEvent(*explanation.notifications.back().notification);
        recordClaim(first && second && confirmsCause(explanation.cause, *first, *second), "why: cause",
            explanation.cause + ", " + diagnosisText);
        if (!first || !second)
            return;
        verifyClaims(diagnosisText, "why: time", R"(([\d.]+) s\b)",
            [&](const auto& captures) { return isObservedInterval(captures[1], *first, *second); });
        verifyClaims(diagnosisText, "why: cause", "link from @ to @ was (cut|degraded)", [&](const auto& captures) {
            return m_trace.findLast({kind::linkChanged}, {}, [&](const Event& event) {
                return event.id < second->id && event.fieldText("from") == captures[1] &&
                    event.fieldText("to") == captures[2] &&
                    event.fieldText("state") == (captures[3] == "cut" ? "cut" : "bad");
            });
        });
        verifyClaims(diagnosisText, "why: node", "@ was (suspended|killed|restarted)", [&](const auto& captures) {
            const auto* eventKind = captures[2] == "suspended" ? kind::nodePaused
                : captures[2] == "killed"                      ? kind::nodeKilled
                                                               : kind::nodeStarted;
            return m_trace.findLast({eventKind}, captures[1]);
        });
    }

    halab::lab::Session& m_session;
    const TraceReader& m_trace;
    ClaimCounts& m_claimCounts;
    yaml::Node m_labYaml;
    halab::lab::Snapshot m_snapshot;
    std::map<std::string, QRegularExpression> m_regexCache;
    std::set<std::string> m_verifiedTexts, m_contradictions;
};

} // namespace halab::test::lab
