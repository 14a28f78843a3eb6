// Derives what each cluster member was doing between the moments of a story.

#include "base/human_duration.h"
#include "explain/words.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/story/story_picture.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace halab::app {

namespace {

using explain::Moment;
using explain::What;

constexpr Duration shortest = std::chrono::milliseconds{100}; ///< Shorter intervals are not shown as waits.

struct StretchText {
    Q_DECLARE_TR_FUNCTIONS(Story)
};

QString spanOf(Time from, Time until) { return QString::fromStdString(formatHumanDuration(until - from)); }

/// A member's progress through the notification pipeline since its last flush.
struct Progress {
    std::optional<Time> flushed, looked;
    std::optional<Time> failing; ///< Start of the first failed attempt.
    std::optional<std::size_t> wait; ///< Index of a peer wait that was added in advance and may still be cut short.
};

class StretchReader {
public:
    explicit StretchReader(const explain::Story& story)
        : m_receiver(shownLine(story.target.receiver))
        , m_positions(story.positions)
    {
        for (const auto& moment : story.moments)
            take(moment);
        std::for_each(story.moments.rbegin(), story.moments.rend(), [this](const Moment& moment) {
            endRetries(moment, moment.at); // close retries that are still in progress
        });
    }

    std::vector<Stretch> stretches;

private:
    void add(
        const Moment& moment, Time from, Time until, Stretch::Doing doing, const QString& text, const QString& brief)
    {
        if (until <= from)
            return;
        const bool isObserved = moment.source.event != 0 || (doing == Stretch::Doing::Tells && moment.took);
        stretches.push_back({.member = moment.member,
            .from = from,
            .until = until,
            .doing = doing,
            .isObserved = isObserved,
            .text = text,
            .brief = brief});
    }

    void addWait(const Moment& moment, Time from, Time until)
    {
        const auto span = spanOf(from, until);
        add(moment, from, until, Stretch::Doing::Waits, StretchText::tr("waits for its turn: %1").arg(span), span);
    }

    /// Infers a peer wait, which logs don't record: it lasts from the flush to the first attempt. Position 0 doesn't
    /// wait.
    void concludeWait(const Moment& moment, Time until)
    {
        const auto& now = m_members[moment.member];
        const auto position = m_positions.find(moment.member);
        const bool isFirst = position != m_positions.end() && position->second == 0;
        if (!isFirst && !now.looked && now.flushed && until - *now.flushed > shortest)
            addWait(moment, *now.flushed, until);
    }

    void endRetries(const Moment& moment, Time until)
    {
        if (const auto since = std::exchange(m_members[moment.member].failing, std::nullopt))
            add(moment, *since, until, Stretch::Doing::Retries,
                StretchText::tr("tries again for %1").arg(spanOf(*since, until)), StretchText::tr("tries again"));
    }

    /// Ends the member's current activity after it gave up (as on a reload), stopped or was killed.
    void cutShort(const Moment& moment)
    {
        endRetries(moment, moment.at);
        auto& now = m_members[moment.member];
        if (now.wait && stretches[*now.wait].until > moment.at) {
            auto& wait = stretches[*now.wait];
            wait.until = moment.at;
            wait.text = wait.brief = StretchText::tr("waits for its turn");
        }
        now = {};
    }

    void take(const Moment& moment)
    {
        auto& now = m_members[moment.member];
        const auto took = moment.took.value_or(Duration{});
        switch (moment.kind) {
        case What::Flushed:
            endRetries(moment, moment.at);
            if (took >= shortest)
                add(moment, moment.at - took, moment.at, Stretch::Doing::Gathers,
                    StretchText::tr("collects alerts for %1").arg(spanOf(moment.at - took, moment.at)),
                    spanOf(moment.at - took, moment.at));
            now = {.flushed = moment.at, .looked = {}, .failing = {}, .wait = {}};
            break;
        case What::Waited: // marks the start of the wait
            if (took > Duration{})
                now.wait = stretches.size();
            addWait(moment, moment.at, moment.at + took);
            now.looked = moment.at + took;
            break;
        case What::Looked:
            if (!moment.isObserved)
                concludeWait(moment, moment.at);
            now.looked = moment.at;
            break;
        case What::AttemptFailed:
            now.failing = now.failing.value_or(moment.at - took);
            break;
        case What::Sent:
            sent(moment, now);
            break;
        case What::GaveUp:
        case What::Stopping:
        case What::Killed:
            cutShort(moment);
            break;
        case What::Slept:
            add(moment, moment.at - took, moment.at, Stretch::Doing::Sleeps, StretchText::tr("suspended"), {});
            break;
        default:
            break;
        }
    }

    void sent(const Moment& moment, Progress& now)
    {
        // Without a duration, the start is known only for a first attempt: it began when the peer wait ended.
        auto began = moment.at - moment.took.value_or(Duration{});
        if (!moment.took && moment.attempt == 1)
            began = now.looked.value_or(now.flushed.value_or(moment.at));
        if (moment.attempt == 1 && moment.source.event == 0)
            concludeWait(moment, began);
        endRetries(moment, began);
        const auto span = spanOf(began, moment.at);
        const auto receiver = m_receiver.isEmpty() ? StretchText::tr("the receiver") : m_receiver;
        const auto brief = StretchText::tr("notifies %1").arg(receiver);
        add(moment, began, moment.at, Stretch::Doing::Tells,
            moment.isOpen ? brief : StretchText::tr("notifies %1, which answers after %2").arg(receiver, span), brief);
        now = {};
    }

    QString m_receiver;
    std::map<std::string, int> m_positions;
    std::map<std::string, Progress> m_members;
};

} // namespace

QString Stretch::meaning(Doing doing)
{
    switch (doing) {
    case Doing::Gathers:
    case Doing::Waits:
        return QStringLiteral("pending");
    case Doing::Retries:
        return QStringLiteral("alert");
    case Doing::Tells:
        return QStringLiteral("notification");
    case Doing::Sleeps:
        break;
    }
    return {};
}

std::vector<Stretch> stretchesOf(const explain::Story& story) { return StretchReader(story).stretches; }

} // namespace halab::app
