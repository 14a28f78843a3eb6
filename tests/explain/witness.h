#pragma once

// Checks an explanation against the trace of the lab in traced_lab.h. As an independent oracle, it shares no logic with
// engine/explain, and only takes from it which two notifications are being explained.

#include "explain/story.h"
#include "host/vocabulary.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <functional>
#include <set>
#include <string>
#include <vector>

namespace halab::test {

class Witness {
public:
    /// `story` must be narrowed to a single explanation that is about two notifications.
    Witness(const std::vector<Event>& events, const explain::Story& story)
        : m_events(events)
        , m_story(story)
        , m_explanation(story.explanations.front())
        , m_words(m_explanation.ruling.answer + " " + m_explanation.ruling.because + " " + m_explanation.ruling.advice)
        , m_before(noticeOf(*m_explanation.about.front().message))
        , m_again(noticeOf(*m_explanation.about.back().message))
    {
    }

    /// Returns the first way in which the trace contradicts the explanation, or an empty string if they agree.
    std::string objection() const
    {
        if (!causeHolds())
            return "the trace does not show the cause " + m_explanation.cause;
        if (!adviceFits())
            return "the advice does not fit";
        if (const auto number = strangeNumber(); !number.empty())
            return "no two events of these notifications are " + number + " apart";
        for (const auto* notice : {&m_before, &m_again})
            if (!isDrawn(*notice->flush) || notice->arrived < m_story.moments.front().at ||
                notice->arrived > m_story.moments.back().at)
                return "a notification is not drawn";
        return {};
    }

private:
    using Test = std::function<bool(const Event&)>;

    /// The trace events of one notification, from the flush to the receiver's response.
    struct Notice {
        std::string sender = {}, status = {};
        Time arrived = zeroTime;
        const Event* flush = nullptr;
        const Event* look = nullptr; ///< follows the notification log lookup
        const Event* answer = nullptr; ///< nullptr if the sender got no result
        Duration wait{};

        bool isConfirmed() const { return answer != nullptr && answer->kind == kind::notificationSent; }
    };

    /// Returns the last matching event with an ID in [from, until), or nullptr. An empty `node` matches any node.
    const Event* last(
        const char* kind, const std::string& node, EventId from, EventId until, const Test& test = {}) const
    {
        const auto found = std::find_if(m_events.rbegin(), m_events.rend(), [&](const Event& event) {
            return event.id >= from && event.id < until && event.kind == kind && (node.empty() || event.node == node) &&
                (!test || test(event));
        });
        return found == m_events.rend() ? nullptr : &*found;
    }

    static Test has(const char* field, const std::string& value)
    {
        return [=](const Event& event) { return event.fieldText(field) == value; };
    }

    Notice noticeOf(const explain::Message& message) const
    {
        const auto& sender = message.member;
        const auto isOwn = has("group", message.sent->target.group);
        const auto* attempt = last(kind::notificationSend, sender, 0, message.source.event + 1, isOwn);
        Notice out{.sender = sender, .status = attempt->fieldText("status"), .arrived = message.cameAt()};
        out.flush = last(kind::groupFlush, sender, 0, attempt->id, isOwn);
        out.look = last(kind::notificationSend, sender, out.flush->id, attempt->id + 1,
            [&](const Event& event) { return isOwn(event) && event.fieldInteger("attempt") == 1; });
        if (const auto* wait = last(kind::notifyWait, sender, out.flush->id, attempt->id, isOwn))
            out.wait = std::chrono::milliseconds{std::llround(wait->fieldNumber("wait") * 1000)};
        const auto next = std::find_if(attempt + 1, m_events.data() + m_events.size(), [&](const Event& event) {
            const bool isAnswer = event.kind == kind::notificationSent || event.kind == kind::notificationFailed;
            return event.node == sender && (event.kind == kind::nodeKilled || (isAnswer && isOwn(event)));
        });
        out.answer = next == m_events.data() + m_events.size() || next->kind == kind::nodeKilled ? nullptr : next;
        return out;
    }

    bool says(const std::string& piece) const { return m_words.find(piece) != std::string::npos; }
    bool isDrawn(const Event& event) const
    {
        return std::ranges::any_of(m_story.moments, [&](const explain::Moment& moment) {
            return moment.source.event == event.id && moment.at == event.at && moment.member == event.node;
        });
    }

    /// Returns whether, before `until`, the node had a `startKind` event that no event of `endKinds` followed.
    bool isSo(const std::string& node, EventId until, const char* kind, std::initializer_list<const char*> ends,
        const Test& test = {}) const
    {
        const auto* begin = last(kind, node, 0, until, test);
        return begin != nullptr && std::ranges::none_of(ends, [&](const char* end) {
            return last(end, node, begin->id, until, test) != nullptr;
        });
    }
    /// Returns whether the sender of `notification` had the sender of `other` in its cluster when it flushed.
    bool sees(const Notice& one, const Notice& other) const
    {
        const auto* joined = last(kind::memberJoined, one.sender, 0, one.flush->id, has("member", other.sender));
        return joined != nullptr && last(kind::nodeStarted, one.sender, joined->id, one.flush->id) == nullptr &&
            isSo(one.sender, one.flush->id, kind::memberJoined, {kind::memberLeft, kind::memberFailed});
    }
    /// Returns whether the sender of `reader` made its first attempt without having received the notification log entry
    /// for `writer`.
    bool missed(const Notice& reader, const Notice& writer) const
    {
        const auto isIts = [&](const Event& event) {
            return event.fieldText("group") == writer.flush->fieldText("group") &&
                (event.fieldInteger("firing") > 0) == (writer.status == "firing");
        };
        return !writer.isConfirmed() ||
            last(kind::nflogMerged, reader.sender, writer.answer->id, reader.look->id, isIts) == nullptr;
    }
    const Event* report(const Notice& notice) const
    {
        return last(kind::alertReceived, notice.sender, 0, notice.flush->id);
    }
    const Notice& resolved() const { return m_again.status == "resolved" ? m_again : m_before; }
    /// Returns the notification that deduplication should have suppressed, according to the explanation.
    const Notice& second() const
    {
        return m_explanation.ruling.conclusions.at(0).member == m_again.sender ? m_again : m_before;
    }
    const Notice& first() const { return &second() == &m_again ? m_before : m_again; }

    bool disagree() const
    {
        const auto ended = report(resolved())->fieldText("from");
        const std::string other = ended == "prom-1" ? "prom-2" : "prom-1";
        return report(resolved())->fieldText("status") == "resolved" &&
            says(ended + " reported it as resolved, " + other + " as firing") &&
            says("that was the report of " + report(m_again)->fieldText("from")) &&
            isSo(other, resolved().flush->id, kind::alertFiring, {kind::alertResolved});
    }

    /// Returns false if the text mentions a cut or degraded link that the trace does not show.
    bool linkIsAsSaid() const
    {
        static const QRegularExpression link("link from (\\S+) to (\\S+) was (cut|degraded)");
        const auto said = link.match(QString::fromStdString(m_words));
        const auto isIt = [&](const Event& event) {
            return event.fieldText("from") == said.captured(1).toStdString() &&
                event.fieldText("to") == said.captured(2).toStdString();
        };
        const auto begin = std::min(m_before.flush->id, m_again.flush->id);
        const auto* then = last(kind::linkChanged, {}, 0, begin, isIt);
        const auto state = said.captured(3) == u"cut" ? "cut" : "bad";
        return !said.hasMatch() ||
            last(kind::linkChanged, {}, then == nullptr ? begin : then->id,
                std::max(m_before.look->id, m_again.look->id),
                [&](const Event& event) { return isIt(event) && event.fieldText("state") == state; }) != nullptr;
    }

    bool causeHolds() const
    {
        const auto& cause = m_explanation.cause;
        const bool isOneGroup = m_before.flush->fieldText("group") == m_again.flush->fieldText("group");
        if (cause == "unknown")
            return says("does not know why");
        if (m_before.status != m_again.status)
            return isOneGroup && changeHolds();
        if (cause == "two-configurations" || cause == "regrouped")
            return !isOneGroup && configurationHolds();
        if (cause == "reminder")
            return m_again.status == "firing" &&
                (!m_again.isConfirmed() || m_again.answer->reason == reason::repeatInterval);
        if (cause == "news") // there is only one alert, so the sender must have seen its state change in between
            return m_again.isConfirmed() &&
                (m_again.answer->reason == reason::newAlerts || m_again.answer->reason == reason::allResolved) &&
                (m_before.sender == m_again.sender || !missed(m_again, m_before));
        if (cause == "unconfirmed")
            return !m_before.isConfirmed() && says(m_before.sender) &&
                says("was killed") == (m_before.answer == nullptr);
        if (cause == "forgotten")
            return last(kind::nodeStarted, m_again.sender, m_before.look->id, m_again.look->id) != nullptr &&
                last(says("saves its notification log") ? kind::nodeKilled : kind::nodeWiped, {}, m_before.look->id,
                    m_again.look->id) != nullptr;
        return m_before.sender != m_again.sender && isOneGroup && linkIsAsSaid() && gossipHolds();
    }

    /// Checks a cause that involves two group keys. The lab has one route, so a key is "{}:" followed by the group
    /// labels.
    bool configurationHolds() const
    {
        const auto labels = [](const Notice& notice) { return notice.flush->fieldText("group").substr(3); };
        if (m_explanation.cause == "two-configurations")
            return m_before.sender != m_again.sender &&
                says(m_before.sender + " puts the alert into the group " + labels(m_before)) &&
                says(m_again.sender + " into the group " + labels(m_again));
        return says(m_again.sender + " loaded") && says(labels(m_again) + " instead of " + labels(m_before)) &&
            last(kind::groupFlush, m_again.sender, 0, m_again.flush->id,
                has("group", m_before.flush->fieldText("group"))) != nullptr;
    }

    /// Checks the cause given for one "firing" and one "resolved" notification.
    bool changeHolds() const
    {
        const auto& cause = m_explanation.cause;
        if (cause == "servers-disagree")
            return disagree();
        if (cause == "ran-out")
            return report(resolved())->fieldText("status") == "firing" &&
                says(resolved().sender + " last received it") && says("from " + report(resolved())->fieldText("from"));
        if (cause == "resolved-missed")
            return m_again.status == "firing" && report(m_again)->fieldText("status") == "firing" &&
                report(m_before)->fieldText("status") == "resolved" && says("because " + m_again.sender);
        if (cause == "overtaken")
            return says("sent “" + m_before.status) && m_again.flush->id < m_before.flush->id &&
                says(m_again.sender + " had flushed") &&
                says("While it waited") == (m_again.flush->at + m_again.wait >= m_before.flush->at);
        return cause == "news" && says(m_again.status == "resolved" ? "are resolved" : "firing again");
    }

    bool gossipHolds() const
    {
        const auto& cause = m_explanation.cause;
        if (cause == "not-connected")
            return missed(m_again, m_before) && (!sees(m_again, m_before) || !sees(m_before, m_again));
        if (cause == "slept")
            return std::ranges::any_of(std::array{&m_before, &m_again}, [&](const Notice* one) {
                const auto& other = one == &m_before ? m_again : m_before;
                return says("because " + one->sender + " was suspended") &&
                    isSo(one->sender, other.look->id, kind::nodePaused, {kind::nodeResumed, kind::nodeKilled});
            });
        if (cause == "gossip-lost")
            return first().isConfirmed() && first().answer->id < second().look->id && missed(second(), first());
        return cause == "short-turn" && missed(second(), first()) &&
            (!first().isConfirmed() || first().answer->at + std::chrono::milliseconds{500} >= second().look->at) &&
            says("did not wait") == (second().wait == Duration{});
    }

    bool adviceFits() const
    {
        if (says("Make group_interval longer"))
            return m_again.wait >= std::chrono::seconds{6};
        if (!says("--cluster.peer-timeout") || says("expect duplicates"))
            return true;
        const auto& one = first();
        const auto until = one.answer == nullptr ? m_events.back().id : one.answer->id + 1;
        const bool hasFailed = last(kind::notificationFailed, one.sender, one.flush->id, until) != nullptr;
        return !hasFailed && (second().flush->fieldInteger("position") == 1 || second().wait > Duration{}) &&
            (!says("Keep the default") || one.answer->at < second().flush->at + std::chrono::seconds{15});
    }

    /// Returns a duration in the text that matches no interval between the notifications' events, or an empty string if
    /// all match.
    std::string strangeNumber() const
    {
        std::set<Time> times;
        for (const auto* notice : {&m_before, &m_again}) {
            times.insert({notice->arrived, notice->flush->at, notice->look->at, notice->flush->at + notice->wait,
                notice->flush->at + std::chrono::seconds{15}});
            for (const auto* event : {notice->answer, report(*notice),
                     last(kind::groupFlush, notice->sender, 0, notice->flush->id,
                         has("group", notice->flush->fieldText("group"))),
                     last(kind::memberFailed, notice->sender, 0, notice->flush->id),
                     last(kind::memberLeft, notice->sender, 0, notice->flush->id)})
                if (event != nullptr)
                    times.insert(event->at);
        }
        static const QRegularExpression number("([0-9.]+) s\\b");
        for (auto all = number.globalMatch(QString::fromStdString(m_words)); all.hasNext();) {
            const auto said = all.next();
            const auto isFrom = [&](Time from) {
                return std::ranges::any_of(times,
                    [&](Time until) { return std::abs(seconds(until - from) - said.captured(1).toDouble()) < 0.051; });
            };
            if (std::ranges::none_of(times, isFrom))
                return said.captured().toStdString();
        }
        return {};
    }

    const std::vector<Event>& m_events;
    const explain::Story& m_story;
    const explain::Explanation& m_explanation;
    std::string m_words;
    /// The two notifications that the explanation is about.
    Notice m_before, m_again;
};

} // namespace halab::test
