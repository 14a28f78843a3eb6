#pragma once

// Verifies the statements of node cards, the guide and the “Why?” page against the trace. Claims are extracted from the
// English text with regular expressions.

#include "exercise/question.h"
#include "exercise/snapshot.h"
#include "explain/story.h"
#include "explain/trace.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "trace_reader.h"

#include <QRegularExpression>

#include <cmath>

namespace halab::test::lab {

class FactCheck {
public:
    /// The number of checked claims in each category.
    using Tally = std::map<std::string, int>;

    FactCheck(halab::lab::Session& session, const TraceReader& trace, Tally& tally)
        : m_session(session)
        , m_trace(trace)
        , m_tally(tally)
        , m_file(*yaml::load(session.exercise().text, "lab.yaml"))
    {
    }

    /// Returns the claims that the trace has contradicted so far.
    const std::set<std::string>& objections() const { return m_objections; }

    /// Verifies the current node cards, links and guide. Does nothing directly after a relevant event.
    void look()
    {
        // The views lag behind: checks are re-evaluated 10 ms after an event, and the cards poll the nodes.
        constexpr Duration settles = std::chrono::milliseconds{250};
        const auto isNews = [&](const Event& event) { return m_session.world().now() - event.at < settles; };
        if (m_trace.last({kind::notificationReceived, kind::notificationSent, kind::nodeStarted, kind::nodeStopped,
                             kind::nodeKilled, kind::nodePaused, kind::nodeResumed, kind::linkChanged},
                {}, isNews))
            return;
        m_now = m_session.snapshot();
        for (const auto& node : m_now.nodes)
            card(node);
        for (const auto& link : m_now.links)
            expect(m_now.hasSecrets ||
                    link.cut ==
                        (m_trace.isCut(link.from, link.to) ||
                            (link.layer != halab::lab::LinkLayer::Gossip && m_trace.isCut(link.to, link.from))),
                "link", link.from + " to " + link.to);
        for (const auto& obstacle : m_now.guide.obstacles)
            sentence(obstacle.text);
        for (const auto& warning : m_now.guide.warnings)
            sentence(warning);
        for (const auto& one : m_now.guide.steps)
            step(one);
    }

    /// Verifies the “Why?” page for all notifications so far.
    void why()
    {
        const auto account = explain::explain(explain::readTrace(m_trace.events()));
        std::multiset<std::pair<Time, std::string>> told, came;
        for (const auto& story : account.stories) {
            for (const auto& message : story.messages)
                told.emplace(message.at, message.member);
            for (const auto& one : story.explanations)
                if (one.about.size() == 2)
                    explanation(one);
        }
        for (const auto* event : m_trace.all(kind::notificationReceived, [](const Event&) { return true; }))
            came.emplace(event->at, event->fieldText("from"));
        expect(told == came, "why: count", std::to_string(told.size()) + " of " + std::to_string(came.size()));
    }

private:
    /// Returns whether a claim is true, given the capture groups of its pattern.
    using Match = std::function<bool(const std::vector<std::string>&)>;

    /// Counts a claim, and stores it as a contradiction unless it holds.
    void expect(bool isSo, const std::string& sort, const std::string& text)
    {
        ++m_tally[sort];
        if (!isSo)
            m_objections.insert(sort + ": " + text);
    }

    /// Verifies each match of `pattern` in `text`. An "@" in the pattern captures a node name.
    void claim(const std::string& text, const char* sort, const std::string& pattern, const Match& isSo)
    {
        auto& expression = m_patterns[pattern];
        if (expression.pattern().isEmpty()) {
            QStringList names;
            for (const auto& node : m_session.exercise().nodes)
                names << QRegularExpression::escape(QString::fromStdString(node.name));
            expression.setPattern(
                QString::fromStdString(pattern).replace(u'@', u'(' + names.join(u'|') + ")(?![-\\w])"));
        }
        for (auto all = expression.globalMatch(QString::fromStdString(text)); all.hasNext();) {
            std::vector<std::string> parts;
            for (const auto& part : all.next().capturedTexts())
                parts.push_back(part.toStdString());
            expect(isSo(parts), sort, "“" + parts.front() + "” in “" + text + "”");
        }
    }

    static double number(const std::string& text)
    {
        return QString::fromStdString(text).section(u' ', 0, 0).toDouble();
    }
    /// Returns whether a text such as "89 ms", "7.5 s" or "10 min 20 s" equals `time` after rounding.
    static bool isSpoken(const std::string& text, Duration time)
    {
        if (const auto minutes = text.find(" min "); minutes != std::string::npos)
            return std::abs(number(text) * 60 + number(text.substr(minutes + 5)) - seconds(time)) < 0.51;
        return text.ends_with("ms") ? std::abs(number(text) - seconds(time) * 1000) < 0.51
                                    : std::abs(number(text) - seconds(time)) < 0.051;
    }

    void card(const halab::lab::NodeView& node)
    {
        const auto& name = node.name;
        const auto shown = std::string(nodeStateName(node.state));
        const auto state = m_trace.stateOf(name);
        expect((shown == "starting" || shown == "settling" ? "running" : shown) == state, "card: state",
            name + " " + shown + ", not " + state);
        claim(node.stateText, "card: time", R"(^(\w+) by (you|the lab), (\d+):(\d+))", [&](const auto& said) {
            const auto* event = m_trace.lifeOf(name);
            return event && (event->fieldText("by") == "student") == (said[2] == "you") &&
                int(seconds(event->at - m_now.startedAt)) == int(number(said[3]) * 60 + number(said[4]));
        });
        const auto isOwn = [&](const Event& event) { return event.node == name; };
        claim(node.badge, "card: count", R"(^(sent|received) (\d+))", [&](const auto& said) {
            const auto* what = said[1] == "sent" ? kind::notificationSent : kind::notificationReceived;
            return std::to_string(m_trace.all(what, isOwn).size()) == said[2];
        });
        claim(node.badge, "card: cause", "^(stays quiet|silenced)", [&](const auto& said) {
            return m_trace.last({kind::decision}, name, [&](const Event& event) {
                return event.id > m_trace.startOf(name) &&
                    event.reason == (said[1] == "silenced" ? reason::silenced : reason::deduplicated);
            });
        });
        claim(node.badge, "card: wait", R"(^waits ([\d.]+) s, ([\d.]+) left)", [&](const auto& said) {
            return m_trace.last({kind::notifyWait}, name, [&](const Event& event) {
                const double wait = event.fieldNumber("wait"), left = wait - seconds(m_now.now - event.at);
                return std::abs(wait - number(said[1])) < 0.51 && std::abs(left - number(said[2])) < 0.51;
            });
        });
        if (node.kind == halab::lab::NodeKind::Prometheus && node.state == halab::lab::NodeState::Running)
            serverCard(node);
    }

    /// Verifies the number of firing alerts. Skipped after a configuration change, because the trace does not record
    /// which alerts a reload removed.
    void serverCard(const halab::lab::NodeView& node)
    {
        const auto* change = m_trace.last({kind::alertFiring, kind::alertResolved, kind::nodeStarted}, node.name);
        if (m_now.now - change->at < std::chrono::seconds{1} || m_trace.last({kind::configChanged}, node.name))
            return;
        const int firing = m_trace.countOn(node.name, "fingerprint", kind::alertFiring, kind::alertResolved);
        expect(node.alertsFiring == firing, "card: alerts",
            node.name + " " + std::to_string(node.alertsFiring) + ", not " + std::to_string(firing));
    }

    int alertmanagersRunning() const
    {
        return int(std::ranges::count_if(m_session.exercise().nodes, [&](const auto& node) {
            return node.kind == halab::lab::NodeKind::Alertmanager && m_trace.stateOf(node.name) == "running";
        }));
    }

    /// Verifies the claims in `text` about the current state of nodes, links, configuration and silences.
    void sentence(const std::string& text)
    {
        const std::string begins = "(?:^|[.:] |, (?:and|but|so) )";
        claim(text, "guide: node", begins + "@ (?:is|was) (?:still )?(not )?(stopped|running|paused|killed)\\b(?! and)",
            [&](const auto& said) {
                const auto state = m_trace.stateOf(said[1]) == "stopping" ? "running" : m_trace.stateOf(said[1]);
                const bool isPast = said[0].find(" was ") != std::string::npos && said[3] != "killed";
                return isPast || (state == said[3] || (said[3] == "stopped" && state == "killed")) == said[2].empty();
            });
        claim(text, "guide: node", "(No|Both) Alertmanagers? (?:is|are) (?:still )?running",
            [&](const auto& said) { return alertmanagersRunning() == (said[1] == "No" ? 0 : 2); });
        claim(text, "guide: node", "You (stopped|killed|paused|started) @", [&](const auto& said) {
            return m_trace.last({"node." + said[1], said[1] == "stopped" ? kind::nodeKilled : ""}, said[2]);
        });
        claim(text, "guide: cause", "@ did not start",
            [&](const auto& said) { return m_trace.stateOf(said[1]) == "failed"; });
        claim(text, "guide: cause", "link between @ and @ is cut",
            [&](const auto& said) { return m_trace.isCut(said[1], said[2]) || m_trace.isCut(said[2], said[1]); });
        claim(text, "guide: cause", "@ could not load the file", [&](const auto& said) {
            const auto* reload = m_trace.last({kind::configReloaded}, said[1]);
            return reload && !reload->fieldBool("ok");
        });
        claim(text, "guide: cause", "@ still runs with its old flags", [&](const auto& said) {
            const auto* change = m_trace.last({kind::flagsChanged}, said[1]);
            return change && change->id > m_trace.startOf(said[1]);
        });
        claim(text, "guide: cause", "The silence (.+) keeps @ from notifying", [&](const auto& said) {
            const auto* silence = m_trace.last({kind::silenceCreated}, {}, TraceReader::has("matchers", said[1]));
            return silence &&
                !m_trace.last({kind::silenceExpired}, {}, TraceReader::has("id", silence->fieldText("id"))) &&
                m_trace.last(
                    {kind::decision}, said[2], [](const Event& one) { return one.reason == reason::silenced; });
        });
    }

    /// Returns the `notification:` entry of a check in lab.yaml, or nullptr if it has another predicate.
    const yaml::Node* wishOf(const std::string& check) const
    {
        for (const auto& one : m_file.find("steps")->items)
            for (const auto& entry : one.find("checks")->items)
                if (entry.find("id")->scalar == check)
                    return entry.find("notification");
        return nullptr;
    }

    /// Returns `text` with a role name or a leading {{variable}} replaced by its value.
    std::string meant(const std::string& text) const
    {
        if (!text.starts_with("{{"))
            return m_session.runner().role(text).value_or(text);
        const auto& exercise = m_session.exercise();
        auto name = text.substr(2, text.find("}}") - 2);
        const bool isWeb = name.ends_with(".web");
        name = name.substr(0, name.rfind(".web"));
        const auto variable = exercise.variable(name, m_now.seed);
        const auto value = variable.empty() ? m_session.runner().role(name).value_or(name) : variable;
        const auto* node = exercise.node(value);
        return value + (isWeb && node ? ":" + std::to_string(node->webPort) : "") + text.substr(text.find("}}") + 2);
    }

    /// Returns the matching notifications since the check's anchor. For a passed check, only those within its time
    /// window count.
    std::vector<const Event*> arrivalsOf(const halab::lab::Judge& judge) const
    {
        const auto& time = judge.check().temporal;
        const bool skipsAnchor = time.kind == halab::lab::Temporal::Kind::Never || time.from > time.tolerance;
        auto out = m_trace.notifications(*wishOf(judge.check().id), judge.anchor().event + (skipsAnchor ? 1 : 0),
            [this](const std::string& text) { return meant(text); });
        if (judge.verdict() == halab::lab::Verdict::Pass && time.to > Duration::zero())
            std::erase_if(
                out, [&](const Event* one) { return one->at > judge.anchor().at + time.to + time.tolerance; });
        return out;
    }

    /// Returns the value in `text` of each {{name}} in the template, or an empty map if `text` does not match it.
    static std::map<std::string, std::string> valuesIn(const std::string& text, const std::string& source)
    {
        static const QRegularExpression place(QStringLiteral(R"(\{\{(.*?)\}\})"));
        const auto pattern = QString::fromStdString(source);
        auto pieces = pattern.split(place);
        for (auto& piece : pieces)
            piece = QRegularExpression::escape(piece);
        const auto found =
            QRegularExpression(u'^' + pieces.join(QStringLiteral("(.+?)")) + u'$').match(QString::fromStdString(text));
        std::map<std::string, std::string> out;
        int index = 0;
        for (auto all = place.globalMatch(pattern); found.hasMatch() && all.hasNext();)
            out[all.next().captured(1).toStdString()] = found.captured(++index).toStdString();
        return out;
    }

    void countedCheck(const halab::lab::CheckView& check, const halab::lab::Judge& judge)
    {
        const auto came = arrivalsOf(judge);
        const auto& text = check.text;
        const auto since = [&](const Event* event) { return event->at - judge.anchor().at; };
        auto values = valuesIn(text, judge.check().pass);
        for (const auto& entry : judge.check().feedback)
            values.merge(valuesIn(text, entry.say));
        const auto told = text + " (the trace has " + std::to_string(came.size()) + ")";
        if (values.contains("count"))
            expect(values["count"] == std::to_string(came.size()), "guide: count", told);
        if (values.contains("elapsed") && check.verdict == halab::lab::Verdict::Pass && !check.isLasting)
            expect(!came.empty() && isSpoken(values["elapsed"], since(came.front())), "guide: time", told);
        if (values.contains("apart"))
            expect(!came.empty() && isSpoken(values["apart"], came.back()->at - came.front()->at), "guide: time", told);
        if (values.contains("from"))
            expect(!came.empty() && values["from"] == came.front()->fieldText("from"), "guide: node", told);
        claim(text, "guide: count", R"(^(\d+) so far)",
            [&](const auto& said) { return said[1] == std::to_string(came.size()); });
        claim(text, "guide: time", R"(too (?:early|late), after (.+?s)\. )", [&](const auto& said) {
            return std::ranges::any_of(came, [&](const Event* one) { return isSpoken(said[1], since(one)); });
        });
        if (check.verdict == halab::lab::Verdict::Fail && !check.isLasting)
            claim(text, "guide: count", R"(^(?:No [^.]*(?:arrived|came)|[^.]* (?:received|sent) no )(?![^.]*in time))",
                [&](const auto& /*said*/) { return came.empty(); });
        Duration whole{};
        for (const auto& part : check.sum)
            whole += part.took;
        if (!check.sum.empty())
            expect(!came.empty() && std::abs(seconds(whole - since(came.front()))) < 0.051, "guide: sum", check.id);
    }

    void step(const halab::lab::StepView& view)
    {
        using halab::lab::StepState;
        if (view.state != StepState::Current && view.state != StepState::Passed)
            return;
        for (const auto& check : view.checks) {
            // The text of a passed check describes the moment when it passed, so it is verified only once.
            const bool hasPassed = check.verdict == halab::lab::Verdict::Pass;
            if (hasPassed && !m_read.insert(check.id + check.text).second)
                continue;
            expect(check.text.find("{{") == std::string::npos && check.text.find(" … ") == std::string::npos &&
                    !check.text.starts_with("…"),
                "guide: whole", check.text);
            if (!hasPassed && check.questions.empty())
                sentence(check.text);
            if (const auto* judge = m_session.runner().judge(check.id); wishOf(check.id) && judge->anchor().set)
                countedCheck(check, *judge);
        }
        for (const auto& one : view.predictions)
            if (m_read.insert(one.id + one.truth + one.because).second)
                prediction(one);
    }

    void prediction(const halab::lab::QuestionView& view)
    {
        using Kind = halab::lab::LaterTruth::Kind;
        const auto& truth = m_session.exercise().question(view.id)->truth;
        std::vector<const Event*> came;
        for (const auto& id : truth.checks) {
            if (!wishOf(id))
                return;
            const auto* judge = m_session.runner().judge(id);
            auto own = arrivalsOf(*judge);
            own.resize(judge->check().temporal.kind == halab::lab::Temporal::Kind::Count
                    ? own.size()
                    : std::min<std::size_t>(1, own.size()));
            came.insert(came.end(), own.begin(), own.end());
        }
        std::ranges::sort(came, {}, &Event::id);
        const auto told = view.ask + " " + view.truth;
        const auto begin = m_session.runner().judge(truth.checks.front())->anchor().at;
        if (truth.kind == Kind::Count)
            expect(view.truth == std::to_string(came.size()), "prediction", told);
        else if (truth.kind != Kind::Choice)
            expect(!came.empty() &&
                    isSpoken(view.truth,
                        truth.kind == Kind::Time ? came.front()->at - begin : came.back()->at - came.front()->at),
                "prediction", told);
        claim(view.because, "prediction: cause", "@ found no entry from @(.*)", [&](const auto& said) {
            return came.size() == 2 && came[0]->fieldText("from") == said[2] && came[1]->fieldText("from") == said[1] &&
                !m_trace.hadEntry(*came[0], *came[1]) &&
                (said[3].find("was cut") == std::string::npos || m_trace.isCut(said[2], said[1], came[1]->id));
        });
        claim(view.because, "prediction: cause", "@ found this notification", [&](const auto& said) {
            return m_trace.last(
                {kind::nflogMerged}, said[1], [&](const Event& one) { return one.id > came.at(0)->id; });
        });
    }

    const Event* arrivalOf(const explain::Message& message) const
    {
        return m_trace.last({kind::notificationReceived}, {}, [&](const Event& event) {
            return event.at == message.cameAt() && event.fieldText("from") == message.member &&
                event.fieldText("group") == message.sent->target.group;
        });
    }

    bool causeHolds(const std::string& cause, const Event& first, const Event& again) const
    {
        const auto differs = [&](const char* field) { return first.fieldText(field) != again.fieldText(field); };
        const auto sender = again.fieldText("from");
        const auto happened = [&](const std::set<std::string_view>& kinds, const std::string& node, EventId from) {
            return m_trace.last(kinds, node, [&](const Event& one) { return one.id > from && one.id < again.id; }) !=
                nullptr;
        };
        if (cause == "not-connected" || cause == "gossip-lost" || cause == "short-turn" || cause == "udp-blocked")
            return differs("from") && !differs("group") && !m_trace.hadEntry(first, again);
        if (cause == "slept")
            return differs("from") &&
                (happened({kind::nodePaused}, sender, 0) || happened({kind::nodePaused}, first.fieldText("from"), 0));
        if (cause == "forgotten")
            return happened({kind::nodeStarted}, sender, first.id);
        if (cause == "two-configurations" || cause == "regrouped" || cause == "two-routes" || cause == "two-alerts")
            return differs("group") || differs("receiver") || (cause == "two-alerts" && differs("firing"));
        if (cause == "servers-disagree" || cause == "ran-out" || cause == "resolved-missed" || cause == "overtaken")
            return differs("status") || differs("firing");
        if (cause == "reminder")
            return again.fieldText("status") == "firing" && !differs("group");
        return true;
    }

    /// Returns whether the number of seconds equals a peer wait of the two notifications' groups, or the interval
    /// between two related events.
    bool isDistance(const std::string& said, const Event& first, const Event& again) const
    {
        std::set<Time> times;
        for (const auto& event : m_trace.events()) {
            const auto group = event.fieldText("group");
            const bool isOfGroup = group == first.fieldText("group") || group == again.fieldText("group");
            if (isOfGroup || event.kind.starts_with("member.") || event.kind == kind::alertReceived)
                times.insert(event.at);
            if (isOfGroup && event.kind == kind::notifyWait &&
                std::abs(event.fieldNumber("wait") - number(said)) < 0.051)
                return true;
        }
        const auto distance = std::chrono::milliseconds{std::llround(number(said) * 1000)},
                   about = std::chrono::milliseconds{51};
        return std::ranges::any_of(times, [&](Time from) {
            const auto until = times.lower_bound(from + distance - about);
            return until != times.end() && *until <= from + distance + about;
        });
    }

    void explanation(const explain::Explanation& one)
    {
        const auto words = one.ruling.answer + " " + one.ruling.because;
        const auto *first = arrivalOf(*one.about.front().message), *again = arrivalOf(*one.about.back().message);
        expect(first && again && causeHolds(one.cause, *first, *again), "why: cause", one.cause + ", " + words);
        if (!first || !again)
            return;
        claim(words, "why: time", R"(([\d.]+) s\b)",
            [&](const auto& said) { return isDistance(said[1], *first, *again); });
        claim(words, "why: cause", "link from @ to @ was (cut|degraded)", [&](const auto& said) {
            return m_trace.last({kind::linkChanged}, {}, [&](const Event& event) {
                return event.id < again->id && event.fieldText("from") == said[1] && event.fieldText("to") == said[2] &&
                    event.fieldText("state") == (said[3] == "cut" ? "cut" : "bad");
            });
        });
        claim(words, "why: node", "@ was (suspended|killed|restarted)", [&](const auto& said) {
            const auto* what = said[2] == "suspended" ? kind::nodePaused
                : said[2] == "killed"                 ? kind::nodeKilled
                                                      : kind::nodeStarted;
            return m_trace.last({what}, said[1]);
        });
    }

    halab::lab::Session& m_session;
    const TraceReader& m_trace;
    Tally& m_tally;
    yaml::Node m_file;
    halab::lab::Snapshot m_now;
    std::map<std::string, QRegularExpression> m_patterns;
    std::set<std::string> m_read, m_objections;
};

} // namespace halab::test::lab
